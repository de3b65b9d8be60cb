import type { ComponentChildren, VNode } from 'preact';
import styles from '#view/figures/pictures/table.module.css';

interface LogEntryProps {
  readonly hue: string | undefined;
  readonly isFilled: boolean;
  readonly isStruck?: boolean;
  readonly children: ComponentChildren;
}

/** A lesson's log cell, for use inside an element with `data-kind="logs"`. */
export const LogEntryCell = ({ hue, isFilled, isStruck, children }: LogEntryProps): VNode => (
  <span
    class={styles.cell}
    data-hue={hue}
    data-committed={isFilled || undefined}
    data-tone={isStruck ? 'struck' : undefined}
  >
    {children}
  </span>
);
