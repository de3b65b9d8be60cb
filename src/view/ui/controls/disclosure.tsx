import type { ComponentChildren } from 'preact';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './disclosure.module.css';

interface DisclosureProps {
  readonly summary: ComponentChildren;
  readonly children: ComponentChildren;
  readonly isOpen?: boolean;
  readonly onToggle?: (isOpen: boolean) => void;
}

export function Disclosure({ summary, children, isOpen = false, onToggle }: DisclosureProps) {
  return (
    <details class={styles.disclosure} open={isOpen} onToggle={(event) => onToggle?.(event.currentTarget.open)}>
      <summary>
        {summary}
        <Icon name="chevron" />
      </summary>
      <div class={`stack roomy ${styles.body}`}>{children}</div>
    </details>
  );
}
