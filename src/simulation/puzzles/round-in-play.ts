import type { ProvenRound } from '#content/compiled.ts';
import type { Game } from './game.ts';
import type { MovePath } from './play.ts';

export interface RoundInPlay {
  readonly round: ProvenRound;
  readonly game: Game;
  /** The moves that have already been made when the round opens. */
  readonly start: MovePath;
}
