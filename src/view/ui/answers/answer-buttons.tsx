import type { VNode } from 'preact';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import styles from './option-row.module.css';
import { type AnswerOption, OptionRow, OptionText } from './option-row.tsx';

interface TryListProps {
  readonly options: readonly AnswerOption[];
  /** Absent once the question is closed. */
  readonly onTap: ((id: string) => void) | undefined;
  /** The ID of the question, on a page that has several. */
  readonly labelledBy?: string;
}

/** Options that answer with one tap or digit. The caller decides whether a wrong answer gets another try. */
export function AnswerButtons({ options, onTap, labelledBy }: TryListProps): VNode {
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
