import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import blankStyles from './choice-blank.module.css';
import styles from '#view/ui/controls/select.module.css';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';

interface BlankProps {
  /** The blank's number, if the sentence has several blanks. */
  readonly number?: number | undefined;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  /** The ID of the chosen option, or `null` while the blank is empty. */
  readonly chosen: string | null;
}

interface FilledBlankProps extends BlankProps {
  /** The ID of the correct option, once the question is answered. */
  readonly right?: string | undefined;
}

/** A blank in a sentence, showing the option that was chosen for it. */
export function FilledBlank({ number, options, chosen, right: correctId }: FilledBlankProps) {
  const getOptionText = (id: string | null) => options.find((option) => option.id === id)?.text;
  if (correctId === undefined) {
    return (
      <span class={classNames(blankStyles.gap, chosen === null && blankStyles.empty)}>
        {chosen === null && <span class="hidden-text">blank{number !== undefined && WORD_SEPARATOR}</span>}
        {number !== undefined && <span class={blankStyles.number}>{number}</span>}
        {getOptionText(chosen)}
      </span>
    );
  }
  const isCorrect = chosen === correctId;
  return (
    <span class={isCorrect ? blankStyles.right : blankStyles.wrong}>
      {!isCorrect && chosen !== null && (
        <>
          <span class="hidden-text">You chose: </span>
          <del>{getOptionText(chosen)}</del> <span class="hidden-text">. Correct: </span>
        </>
      )}
      <ins>{getOptionText(correctId)}</ins>
      <Icon name={isCorrect ? 'check' : 'cross'} />
    </span>
  );
}

interface ChoiceBlankProps extends BlankProps {
  /** The dropdown's accessible name, such as "Blank 1 of 2". */
  readonly label: string;
  readonly onChoose: (id: string) => void;
}

/** The dropdown of options for one blank. */
export function ChoiceBlank({ label, number, options, chosen, onChoose }: ChoiceBlankProps) {
  return (
    <div class={blankStyles.choice}>
      {number !== undefined && (
        <span class={blankStyles.number} aria-hidden="true">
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
