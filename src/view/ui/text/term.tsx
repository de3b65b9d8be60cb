import type { ComponentChildren, TargetedKeyboardEvent } from 'preact';
import { useId, useState } from 'preact/hooks';
import styles from './term.module.css';

interface TermProps {
  readonly children: ComponentChildren;
  /** A definition that fits on one line. */
  readonly meaning: string;
  /** The URL of the page that explains the term in more detail. */
  readonly href: string;
}

/** An inline key term. Tapping it shows its definition below the line. */
export function Term({ children, meaning, href }: TermProps) {
  const [isOpen, setOpen] = useState(false);
  const meaningId = useId();
  /** Closes the definition and returns the focus to the term, even if the focus was inside the definition. */
  const closeOnEscape = ({ key, currentTarget }: TargetedKeyboardEvent<HTMLElement>) => {
    if (key !== 'Escape') return;
    setOpen(false);
    currentTarget.querySelector('button')?.focus();
  };
  return (
    <span class={styles.joined} onKeyDown={closeOnEscape}>
      <button
        class={styles.term}
        type="button"
        data-print="yes"
        aria-expanded={isOpen}
        aria-controls={meaningId}
        onClick={() => setOpen(!isOpen)}
      >
        {children}
      </button>
      <span class={styles.meaning} id={meaningId} role="note" hidden={!isOpen}>
        {meaning} <a href={href}>Learn more</a>
      </span>
    </span>
  );
}
