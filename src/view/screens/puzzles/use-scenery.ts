import { useMemo } from 'preact/hooks';
import { sceneryOfGame, type Scenery } from '#view/figures/stage/scenery.ts';
import { isClaimRight } from '#simulation/puzzles/judge.ts';
import { nearMissOf } from '#simulation/puzzles/round-paths.ts';
import { solutionPathOf } from '#simulation/puzzles/attempt.ts';
import type { StageProps } from './stage-props.ts';

export const useScenery = ({ model, roundInPlay: { game, round } }: StageProps): Scenery =>
  useMemo(
    () =>
      sceneryOfGame(
        game,
        round.nearMiss && isClaimRight(round) ? nearMissOf(game, round) : solutionPathOf(round),
        model.puzzle.hides,
        round.start?.length,
      ),
    [game],
  );
