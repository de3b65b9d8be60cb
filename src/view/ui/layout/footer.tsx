import type { ComponentChildren } from 'preact';
import styles from './footer.module.css';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

interface FooterProps {
  readonly children: ComponentChildren;
  /** A line of muted text under the actions, for example to say that the learner can stop here. */
  readonly hint?: ComponentChildren;
  /** A hint about the equivalent keyboard shortcuts. It's hidden on touch screens and when shortcuts are off. */
  readonly keys?: ComponentChildren;
  /** A single row of actions is short enough to stay sticky on a phone in landscape. */
  readonly isOneRow?: boolean;
  /** On a large screen, puts the actions directly after the text instead of at the bottom of the frame. */
  readonly isInline?: boolean;
}

/**
 * Holds the screen's main actions. On a phone they stay within thumb reach, and on larger screens `StudyFrame` gives
 * them a fixed position. There, a child with `data-whole` fills the row instead of leaving the right half for the
 * primary button.
 */
export function Footer({ children, hint, keys, isOneRow, isInline }: FooterProps) {
  const shortcutHint = shortcutsEnabled.value && keys;
  return (
    <div class={styles.foot} data-foot={isInline ? 'inline' : true} data-one-row={isOneRow || undefined}>
      {children}
      {(hint || shortcutHint) && (
        <div class={styles.hints} data-hint>
          {hint && <p class={`quiet ${styles.hint}`}>{hint}</p>}
          {shortcutHint && <p class={`quiet ${styles.hint} ${styles.keys}`}>{shortcutHint}</p>}
        </div>
      )}
    </div>
  );
}
