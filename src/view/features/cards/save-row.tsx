import type { ComponentChildren } from 'preact';
import styles from './card-forms.module.css';

interface SaveRowProps {
  /** Why the card cannot be saved, or what the last action has done. */
  readonly statusMessage: string;
  readonly children: ComponentChildren;
}

/** The buttons of a card's form, which stay in view while the form scrolls. */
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
