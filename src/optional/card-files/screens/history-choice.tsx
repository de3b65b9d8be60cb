import { formatCount } from '#base/plural.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import styles from './import-screen.module.css';

interface HistoryChoiceProps {
  /** The number of cards that have review history. */
  readonly cardCount: number;
  /** Where the history comes from, such as "in Anki". */
  readonly origin: string;
  /** A description of how importing the history would affect the learner's upcoming reviews. */
  readonly outlook: string;
  readonly importsHistory: boolean;
  readonly onChange: (importsHistory: boolean) => void;
}

/** Asks whether the file's review history is the learner's own, because a shared deck often includes its author's. */
export function HistoryChoice({ cardCount, origin, outlook, importsHistory, onChange }: HistoryChoiceProps) {
  const createOption = (id: string, title: string, description: string) => ({
    id,
    text: (
      <>
        <strong>{title}</strong> <span class={`quiet ${styles.cells}`}>{description}</span>
      </>
    ),
  });
  return (
    <OptionList
      legend={`${formatCount(cardCount, 'card has', 'cards have')} review history ${origin}. Is it yours?`}
      options={[
        createOption('mine', 'Yes, continue where I left off', outlook),
        createOption('new', 'No, start them as new', 'A shared deck often includes its author’s reviews.'),
      ]}
      chosen={importsHistory ? 'mine' : 'new'}
      onChoose={(id) => onChange(id === 'mine')}
    />
  );
}
