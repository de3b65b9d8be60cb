import { useMemo } from 'preact/hooks';
import { buildGameScenery, type Scenery } from '#view/figures/board/scenery.ts';
import { isRoundImpossible } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

/**
 * Returns the fixed layout of a custom game's stage, based on the round's solution, or on its example attempt if it's
 * impossible.
 */
export const useScenery = ({ model, roundInPlay: { game, round } }: PuzzleStageProps): Scenery =>
  useMemo(
    () =>
      buildGameScenery(
        game,
        isRoundImpossible(round) ? resolveNearMissPath(game, round) : getSolutionPath(round),
        model.puzzle.hides,
        round.start?.length,
      ),
    [game],
  );
