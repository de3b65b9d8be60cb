import type { ComponentChildren } from 'preact';
import styles from './card-forms.module.css';

interface SaveRowProps {
  /** A validation error, or the result of the last action. */
  readonly statusMessage: string;
  readonly children: ComponentChildren;
}

/** The card editor's status line and buttons, which stay in view while the form scrolls. */
export function SaveRow({ statusMessage, children }: SaveRowProps) {
  return (
    <div class={`stack tight ${styles.saving}`}>
      <p role="status" class={styles.advice}>
        {statusMessage}
      </p>
      <div class="buttons even">{children}</div>
    </div>
  );
}
