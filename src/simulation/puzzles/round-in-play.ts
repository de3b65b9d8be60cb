import type { ProvenRound } from '#content/compiled.ts';
import type { Game } from './game.ts';
import type { MovePath } from './play.ts';

/** A puzzle round, together with the game that it's played on. */
export interface RoundInPlay {
  /** The round, with the solver's result for it. */
  readonly round: ProvenRound;
  readonly game: Game;
  /** The moves that have already been made when the round opens. */
  readonly start: MovePath;
}
