import { formatCount } from '#base/plural.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import styles from './import-screen.module.css';

interface HistoryChoiceProps {
  readonly cards: number;
  /** Where the history comes from, such as "in Anki". */
  readonly origin: string;
  readonly outlook: string;
  readonly importsHistory: boolean;
  readonly onChange: (isTaken: boolean) => void;
}

/** Asks whose reviews a file holds, because a shared deck often has those of its author. */
export function HistoryChoice({ cards, origin, outlook, importsHistory, onChange }: HistoryChoiceProps) {
  const option = (id: string, title: string, words: string) => ({
    id,
    text: (
      <>
        <strong>{title}</strong> <span class={`quiet ${styles.cells}`}>{words}</span>
      </>
    ),
  });
  return (
    <OptionList
      legend={`${formatCount(cards, 'card has', 'cards have')} review history ${origin}. Is it yours?`}
      options={[
        option('mine', 'Yes, continue where I left off', outlook),
        option('new', 'No, start them as new', 'A shared deck often includes its author’s reviews.'),
      ]}
      chosen={importsHistory ? 'mine' : 'new'}
      onChoose={(id) => onChange(id === 'mine')}
    />
  );
}
