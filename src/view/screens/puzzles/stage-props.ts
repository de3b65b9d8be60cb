import type { RoundAttempt } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import type { PuzzleModel } from './puzzle-model.ts';

/** The props shared by every stage of a puzzle: before the first move, during play and at the end. */
export interface PuzzleStageProps {
  /** The puzzle screen's model. */
  readonly model: PuzzleModel;
  /** The current round, with its loaded game and opening moves. */
  readonly roundInPlay: RoundInPlay;
  /** The player's progress in that round. */
  readonly attempt: RoundAttempt;
}
