import type { ComponentChildren } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import styles from './notice.module.css';

interface NoticeProps {
  readonly children: ComponentChildren;
  readonly tone?: 'plain' | 'good' | 'bad';
  /** Buttons or links. */
  readonly actions?: ComponentChildren;
  readonly onDismiss?: (() => void) | undefined;
}

/**
 * An inline message. Screen readers don't announce it, so a component that shows it after the page has loaded must also
 * call `announce`.
 */
export function Notice({ children, tone = 'plain', actions, onDismiss }: NoticeProps) {
  return (
    <div class={classNames(styles.notice, styles[tone])}>
      <div class={styles.words}>{children}</div>
      {onDismiss && <IconButton icon="cross" label="Dismiss" onClick={onDismiss} />}
      {actions !== undefined && <div class={`buttons ${styles.actions}`}>{actions}</div>}
    </div>
  );
}
