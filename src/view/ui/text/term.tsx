import type { ComponentChildren, TargetedKeyboardEvent } from 'preact';
import { useId, useState } from 'preact/hooks';
import styles from './term.module.css';

interface TermProps {
  readonly children: ComponentChildren;
  /** A definition that fits on one line. */
  readonly meaning: string;
  /** The page that says more about the term. */
  readonly href: string;
}

/** A key term in a text. A tap shows its meaning below the line. */
export function Term({ children, meaning, href }: TermProps) {
  const [isOpen, setOpen] = useState(false);
  const meaningId = useId();
  /** Closes the meaning and moves the focus back to the term, even if it was inside the meaning. */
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
