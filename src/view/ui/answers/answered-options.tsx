import type { ComponentChildren, VNode } from 'preact';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import styles from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';

interface AnsweredOptionsProps {
  readonly options: readonly AnswerOption[];
  /** The IDs of the options that the learner chose. */
  readonly chosen: readonly string[];
  /** The IDs of the correct options. */
  readonly right: readonly string[];
  /** Shown before each chosen option's explanation, for when the marks alone don't show what the learner chose. */
  readonly chosenNote?: string | undefined;
  /** The ID of the element that labels the list, if a question has several lists of options. */
  readonly labelledBy?: string;
}

/** Shows the options after the question is answered: which were chosen, which are correct, and why. */
export function AnsweredOptions({
  options,
  chosen: chosenIds,
  right: correctIds,
  chosenNote,
  labelledBy,
}: AnsweredOptionsProps): VNode {
  return (
    <ul class={styles.rows} aria-labelledby={labelledBy}>
      {options.map(({ id, text, why }) => (
        <AnsweredRow
          key={id}
          {...{ text, why }}
          isRight={correctIds.includes(id) || (chosenIds.includes(id) ? false : undefined)}
          note={chosenIds.includes(id) && chosenNote}
        />
      ))}
    </ul>
  );
}

interface AnsweredRowProps extends Omit<AnswerOption, 'id'> {
  /** Shown in italics before the explanation. */
  readonly note: ComponentChildren;
}

export function AnsweredRow({ text, isRight, why, note }: AnsweredRowProps): VNode {
  const explanation = note ? (
    <>
      <em>{note}</em> {why}
    </>
  ) : (
    why
  );
  return (
    <OptionRow as="li" isRight={isRight} why={explanation}>
      <div class={styles.head}>
        <OptionText text={[text, WORD_SEPARATOR]} isRight={isRight} />
      </div>
    </OptionRow>
  );
}
