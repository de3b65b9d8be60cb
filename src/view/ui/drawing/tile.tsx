import type { ComponentChildren } from 'preact';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './tile.module.css';

interface TileProps {
  readonly href: string;
  readonly hue?: Hue | undefined;
  /** Usually a `DrawingView` or a `ProgressRing`. If it renders nothing, the text takes its space. */
  readonly picture: ComponentChildren;
  /** Whether the picture goes beside the text (the default) or above it. */
  readonly layout?: 'beside' | 'above';
  /** A short line above the title. */
  readonly kicker?: ComponentChildren;
  readonly title: ComponentChildren;
  readonly note?: ComponentChildren;
  readonly onClick?: () => void;
}

/** A link with an illustration and a summary of its destination. */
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
