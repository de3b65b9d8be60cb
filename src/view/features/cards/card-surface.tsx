import type { ComponentChildren } from 'preact';
import styles from './card-face.module.css';

/**
 * The card's background, with an edge in its module's hue. It fills the page, so the buttons below it never move.
 * `kicker` is the small heading above the content.
 */
export function CardSurface({ kicker, children }: { readonly kicker: string; readonly children: ComponentChildren }) {
  return (
    <div class={styles.surface} role="group" aria-label="Card">
      <p class="kicker">{kicker}</p>
      {children}
    </div>
  );
}
