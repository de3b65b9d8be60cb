import type { ComponentChildren, VNode } from 'preact';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import styles from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';

interface AnsweredOptionsProps {
  readonly options: readonly AnswerOption[];
  readonly chosen: readonly string[];
  readonly right: readonly string[];
  /** Opens the reason of each chosen option, where the marks alone don't show what the learner answered. */
  readonly chosenNote?: string | undefined;
  /** Identifies the list, if one question has several lists of options. */
  readonly labelledBy?: string;
}

/** The options after the answer. They show what was chosen, what is right, and why. */
export function AnsweredOptions({ options, chosen, right, chosenNote, labelledBy }: AnsweredOptionsProps): VNode {
  return (
    <ul class={styles.rows} aria-labelledby={labelledBy}>
      {options.map(({ id, text, why }) => (
        <AnsweredRow
          key={id}
          {...{ text, why }}
          isRight={right.includes(id) || (chosen.includes(id) ? false : undefined)}
          note={chosen.includes(id) && chosenNote}
        />
      ))}
    </ul>
  );
}

interface AnsweredRowProps extends Omit<AnswerOption, 'id'> {
  readonly note: ComponentChildren;
}

export function AnsweredRow({ text, isRight, why, note }: AnsweredRowProps): VNode {
  const reason = note ? (
    <>
      <em>{note}</em> {why}
    </>
  ) : (
    why
  );
  return (
    <OptionRow as="li" isRight={isRight} why={reason}>
      <div class={styles.head}>
        <OptionText text={[text, WORD_SEPARATOR]} isRight={isRight} />
      </div>
    </OptionRow>
  );
}
