import type { ComponentChildren } from 'preact';
import styles from './drawing.module.css';

/** A full-width illustration at the top of a page, on a background tinted with the page's hue. */
export const Banner = ({ children }: { readonly children: ComponentChildren }) => (
  <div class={styles.banner}>{children}</div>
);
