import type { ComponentChildren } from 'preact';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './collapsible-row.module.css';

interface CollapsibleRowProps {
  readonly title: string;
  /** A short summary of the contents, such as a count, shown at the end of the row. */
  readonly end?: ComponentChildren;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

/**
 * A rarely needed section of a page, collapsed to one row of a list. It keeps its heading, for screen readers and
 * print.
 */
export function CollapsibleRow({ title, end, isOpen = false, children }: CollapsibleRowProps) {
  const summary = (
    <>
      <h2 class={styles.title}>{title}</h2> {end !== undefined && <span class={`quiet ${styles.end}`}>{end}</span>}
    </>
  );
  return (
    <Disclosure summary={summary} isOpen={isOpen}>
      <div class={`stack loose ${styles.inside}`}>{children}</div>
    </Disclosure>
  );
}

/** A list of `CollapsibleRow` and `LinkRow` components. */
export const RowList = ({ children }: { readonly children: ComponentChildren }) => (
  <div class={`box lines ${styles.rows}`}>{children}</div>
);
