import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import blank from './choice-blank.module.css';
import styles from '#view/ui/controls/select.module.css';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';

interface BlankProps {
  /** The number of the gap, if the sentence has several. */
  readonly number?: number | undefined;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  readonly chosen: string | null;
}

interface FilledBlankProps extends BlankProps {
  /** The right option, once the question is answered. */
  readonly right?: string | undefined;
}

/** A gap in a sentence, with what was chosen for it. */
export function FilledBlank({ number, options, chosen, right }: FilledBlankProps) {
  const wordsOf = (id: string | null) => options.find((option) => option.id === id)?.text;
  if (right === undefined) {
    return (
      <span class={classNames(blank.gap, chosen === null && blank.empty)}>
        {chosen === null && <span class="hidden-text">blank{number !== undefined && WORD_SEPARATOR}</span>}
        {number !== undefined && <span class={blank.number}>{number}</span>}
        {wordsOf(chosen)}
      </span>
    );
  }
  const isRight = chosen === right;
  return (
    <span class={isRight ? blank.right : blank.wrong}>
      {!isRight && chosen !== null && (
        <>
          <span class="hidden-text">You chose: </span>
          <del>{wordsOf(chosen)}</del> <span class="hidden-text">. Correct: </span>
        </>
      )}
      <ins>{wordsOf(right)}</ins>
      <Icon name={isRight ? 'check' : 'cross'} />
    </span>
  );
}

interface ChoiceBlankProps extends BlankProps {
  /** "Blank 1 of 2" */
  readonly label: string;
  readonly onChoose: (id: string) => void;
}

/** The options for one gap. */
export function ChoiceBlank({ label, number, options, chosen, onChoose }: ChoiceBlankProps) {
  return (
    <div class={blank.choice}>
      {number !== undefined && (
        <span class={blank.number} aria-hidden="true">
          {number}
        </span>
      )}
      <select
        class={styles.select}
        aria-label={label}
        data-chosen={chosen}
        value={chosen ?? ''}
        onChange={(event) => onChoose(event.currentTarget.value)}
      >
        <option value="" disabled>
          Choose
        </option>
        {options.map((option) => (
          <option key={option.id} value={option.id}>
            {option.text}
          </option>
        ))}
      </select>
    </div>
  );
}
