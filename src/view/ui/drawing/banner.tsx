import type { ComponentChildren } from 'preact';
import styles from './drawing.module.css';

/** A picture across the top of a page, on the wash of its hue. */
export const Banner = ({ children }: { readonly children: ComponentChildren }) => (
  <div class={styles.banner}>{children}</div>
);
