import type { ComponentChildren, VNode } from 'preact';
import styles from '#view/figures/pictures/table.module.css';

interface LogEntryCellProps {
  readonly hue: string | undefined;
  readonly isFilled: boolean;
  readonly isStruck?: boolean;
  readonly children: ComponentChildren;
}

/** A log cell in the same style as the lessons. It must be rendered inside an element with `data-kind="logs"`. */
export const LogEntryCell = ({ hue, isFilled, isStruck, children }: LogEntryCellProps): VNode => (
  <span
    class={styles.cell}
    data-hue={hue}
    data-committed={isFilled || undefined}
    data-tone={isStruck ? 'struck' : undefined}
  >
    {children}
  </span>
);
