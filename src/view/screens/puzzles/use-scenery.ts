import { useMemo } from 'preact/hooks';
import { sceneryOfGame, type Scenery } from '#figures/stage/scenery.ts';
import { isClaimRight } from '#puzzles/judge.ts';
import { nearMissOf } from '#puzzles/start.ts';
import { solutionPathOf } from '#puzzles/attempt.ts';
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
