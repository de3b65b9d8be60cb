import { useMemo } from 'preact/hooks';
import { buildGameLayout, type FixedLayout } from '#view/figures/board/fixed-layout.ts';
import { isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

/**
 * Returns the fixed layout of a custom game's stage, based on the round's solution, or on its example attempt if it's
 * impossible.
 */
export const useFixedLayout = ({ model, roundInPlay: { game, round } }: PuzzleStageProps): FixedLayout =>
  useMemo(
    () =>
      buildGameLayout(
        game,
        isRoundImpossible(round) ? resolveNearMissPath(game, round) : getSolutionPath(round),
        model.puzzle.hides,
        round.start?.length,
      ),
    [game],
  );
