import type { ComponentChildren, VNode } from 'preact';
import styles from './panel.module.css';

interface PanelProps {
  readonly title: string;
  /** A link beside the title. */
  readonly end?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** One of the boxes on Progress and its history page. */
export function Panel({ title, end, children }: PanelProps): VNode {
  return (
    <section class={styles.panel}>
      <div class={styles.head}>
        <h2>{title}</h2>
        {end}
      </div>
      {children}
    </section>
  );
}
