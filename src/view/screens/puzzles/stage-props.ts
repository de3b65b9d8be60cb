import type { RoundAttempt } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import type { PuzzleModel } from './puzzle-model.ts';

/** The props shared by every stage of a puzzle: before the first move, during play and at the end. */
export interface PuzzleStageProps {
  readonly model: PuzzleModel;
  readonly roundInPlay: RoundInPlay;
  readonly attempt: RoundAttempt;
}
