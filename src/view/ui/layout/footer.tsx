import type { ComponentChildren } from 'preact';
import styles from './footer.module.css';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

interface FootProps {
  readonly children: ComponentChildren;
  /** A quiet line under the actions, for example that the learner may stop here. */
  readonly hint?: ComponentChildren;
  /** The keys that do the same. They are hidden on touch screens, and when shortcuts are switched off. */
  readonly keys?: ComponentChildren;
  /** A single row of actions is low enough to stay in view on a phone that is held sideways. */
  readonly isOneRow?: boolean;
  /** On a large screen, the actions directly follow the words instead of going to the frame's foot. */
  readonly isInline?: boolean;
}

/**
 * The screen's main actions. On a phone they stay within reach of the thumb, and `StudyFrame` gives them a fixed place
 * on larger screens. A child with `data-whole` fills the row there, instead of leaving its right half to the primary button.
 */
export function Footer({ children, hint, keys, isOneRow, isInline }: FootProps) {
  const shownKeys = shortcutsEnabled.value && keys;
  return (
    <div class={styles.foot} data-foot={isInline ? 'inline' : true} data-one-row={isOneRow || undefined}>
      {children}
      {(hint || shownKeys) && (
        <div class={styles.hints} data-hint>
          {hint && <p class={`quiet ${styles.hint}`}>{hint}</p>}
          {shownKeys && <p class={`quiet ${styles.hint} ${styles.keys}`}>{shownKeys}</p>}
        </div>
      )}
    </div>
  );
}
