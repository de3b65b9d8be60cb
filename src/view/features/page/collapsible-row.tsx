import type { ComponentChildren } from 'preact';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './collapsible-row.module.css';

interface FoldRowProps {
  readonly title: string;
  /** A few words that say what is inside, such as a count. */
  readonly end?: ComponentChildren;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

/** A part of a page that is seldom needed, folded to one row of a list. It keeps its heading, for listeners and on paper. */
export function CollapsibleRow({ title, end, isOpen = false, children }: FoldRowProps) {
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

/** A list of `FoldRow` and `LinkRow`. */
export const RowList = ({ children }: { readonly children: ComponentChildren }) => (
  <div class={`box lines ${styles.rows}`}>{children}</div>
);
