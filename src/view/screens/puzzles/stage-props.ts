import type { RoundAttempt } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import type { PuzzleModel } from './puzzle-model.ts';

/** What each stage of a puzzle is given: before the first move, while playing, and at the end. */
export interface PuzzleStageProps {
  readonly model: PuzzleModel;
  readonly roundInPlay: RoundInPlay;
  readonly attempt: RoundAttempt;
}
