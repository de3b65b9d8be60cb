import type { ComponentChildren } from 'preact';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import styles from './link-row.module.css';

interface LinkRowProps {
  readonly href: string;
  readonly children: ComponentChildren;
  /** Shown at the end of the row, for example a count. */
  readonly end?: ComponentChildren;
  readonly onClick?: () => void;
}

/** A row in a list of links. */
export function LinkRow({ href, children, end, onClick }: LinkRowProps) {
  return (
    <a class={styles.row} href={href} onClick={onClick}>
      <span>{children}</span>
      {end !== undefined && (
        <span class={styles.end}>
          {typeof end !== 'object' && WORD_SEPARATOR}
          {end}
        </span>
      )}
    </a>
  );
}
