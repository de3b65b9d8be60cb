import styles from './player-symbol.module.css';

/**
 * Filled shapes, drawn on a 24 × 24 grid. They are separate from the other icons, because most pages do not need a
 * player when they open.
 */
const paths = {
  previous: 'M5 5h3v14H5zM20 5v14L9 12z',
  play: 'M7 4.5v15L20 12z',
  pause: 'M6 5h4v14H6zM14 5h4v14h-4z',
  replay: 'M12 4V1L7 5.5l5 4.5V7a6 6 0 1 1-6 6H3a9 9 0 1 0 9-9z',
  next: 'M16 5h3v14h-3zM4 5v14l11-7z',
} as const;

export type PlayerSymbolName = keyof typeof paths;

interface PlayerSymbolProps {
  readonly name: PlayerSymbolName;
}

/** The symbol on a player's button, as on any music player. Screen readers skip it, so the button needs a text too. */
export function PlayerSymbol({ name }: PlayerSymbolProps) {
  return (
    <svg class={styles.symbol} viewBox="0 0 24 24" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
