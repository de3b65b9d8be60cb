import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';

interface PuzzlePlace {
  /** A round's ID, or `REPAIR_ROUND_ID`. */
  readonly round: string;
  /** The fragment of the shared link that opened the round, until the player changes its position. */
  readonly link?: string;
}

/**
 * The round that the player has opened, for Back and a reload. The log only hears of a round once the player acts in
 * it, so that merely opening a shared link never replaces their own attempt.
 */
export const PUZZLE_PLACE: HistoryStateKey<PuzzlePlace> = { name: 'puzzlePlace' };
