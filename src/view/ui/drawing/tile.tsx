import type { ComponentChildren } from 'preact';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './tile.module.css';

interface TileProps {
  readonly href: string;
  readonly hue?: Hue | undefined;
  /** A `Picture` or a `Ring`. If it draws nothing, the words take its room. */
  readonly picture: ComponentChildren;
  /** Whether the picture stands beside the words, which is the default, or above them. */
  readonly layout?: 'beside' | 'above';
  readonly kicker?: ComponentChildren;
  readonly title: ComponentChildren;
  readonly note?: ComponentChildren;
  readonly onClick?: () => void;
}

/** A link that shows what is behind it. */
export function Tile({ href, hue, picture, layout = 'beside', kicker, title, note, onClick }: TileProps) {
  return (
    <a class={styles.tile} href={href} data-hue={hue} data-layout={layout} onClick={onClick}>
      <span class={styles.picture} aria-hidden>
        {picture}
      </span>
      <span class={styles.words}>
        {kicker && <span class="kicker">{kicker} </span>}
        <b>{title} </b>
        {note && <span class="quiet">{note}</span>}
      </span>
    </a>
  );
}
