import type { VNode } from 'preact';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import styles from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';

interface AnswerButtonsProps {
  readonly options: readonly AnswerOption[];
  /** Called on a tap or a digit key. `undefined` once the question no longer accepts answers. */
  readonly onTap: ((id: string) => void) | undefined;
  /** The ID of the question's text. It replaces the label "Your answer", so that several groups can be told apart. */
  readonly labelledBy?: string | undefined;
}

/** Options that are submitted with a single tap or digit key. The caller decides whether to allow another try. */
export function AnswerButtons({ options, onTap, labelledBy }: AnswerButtonsProps): VNode {
  useShortcuts(onTap ? createDigitShortcuts(options, ({ id }) => onTap(id)) : {});
  return (
    <div class={styles.rows} role="group" aria-label="Your answer" aria-labelledby={labelledBy}>
      {options.map(({ id, text, isRight, why }, index) => (
        <OptionRow key={id} isRight={isRight} why={why}>
          <button type="button" class={styles.head} data-print="yes" disabled={!onTap} onClick={() => onTap?.(id)}>
            <OptionText text={text} isRight={isRight} digit={onTap && index + 1} />
          </button>
        </OptionRow>
      ))}
    </div>
  );
}
