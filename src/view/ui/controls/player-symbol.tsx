import styles from './player-symbol.module.css';

/**
 * Filled shapes on a 24 × 24 grid. They're kept separate from the other icons, because most pages don't need a player
 * when they first load.
 */
const SYMBOL_PATHS = {
  previous: 'M5 5h3v14H5zM20 5v14L9 12z',
  play: 'M7 4.5v15L20 12z',
  pause: 'M6 5h4v14H6zM14 5h4v14h-4z',
  replay: 'M12 4V1L7 5.5l5 4.5V7a6 6 0 1 1-6 6H3a9 9 0 1 0 9-9z',
  next: 'M16 5h3v14h-3zM4 5v14l11-7z',
} as const;

export type PlayerSymbolName = keyof typeof SYMBOL_PATHS;

interface PlayerSymbolProps {
  readonly name: PlayerSymbolName;
}

/** A standard media player symbol. It's hidden from screen readers, so its button also needs a text label. */
export function PlayerSymbol({ name }: PlayerSymbolProps) {
  return (
    <svg class={styles.symbol} viewBox="0 0 24 24" aria-hidden="true">
      <path d={SYMBOL_PATHS[name]} />
    </svg>
  );
}
