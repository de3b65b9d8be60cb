/** Explains why a round forbids a move, because a move that just disappears looks like a bug in the app. */
import type { Round } from '#content/puzzles/puzzle.ts';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';
import { compileCondition } from './game-condition.ts';
import { createMoveFilter } from './puzzle-restrictions.ts';

/** The fallback for a round that doesn't have its own message for a limit. */
export const BEYOND_LIMITS_MESSAGE = 'This would go beyond the limits of this round, which you find under Story.';

/**
 * Wraps a game so that `forbidden` also lists the moves that exceed the round's limits, and the withheld moves that the
 * round explains. The explanations come from the round's `refusals`.
 */
export function withForbiddenMoves(game: Game, { goal, refusals = [] }: Pick<Round, 'goal' | 'refusals'>): Game {
  const isGoal = compileCondition(goal, game);
  /** Returns the explanation from the first refusal that matches the move and state. */
  const findRule = (candidates: typeof refusals, move: unknown, state: unknown): string | undefined =>
    candidates.find(
      ({ moves, when }) =>
        (moves === undefined || createMoveFilter(moves, game.listMoveNames)(move)) &&
        (when === undefined || compileCondition(when, game)(state)),
    )?.rule;
  const toForbiddenMoves = (state: unknown, move: unknown, rule: string | undefined): readonly ForbiddenMove[] =>
    rule === undefined ? [] : game.listMoveHandles(state, move).map((handle) => ({ handle, rule }));
  const listMovesBeyondLimits = (state: unknown) =>
    game.system.moves(state).flatMap((move) => {
      const nextState = game.system.apply(state, move);
      if (game.isWithin(nextState) || isGoal(nextState)) return [];
      return toForbiddenMoves(state, move, findRule(refusals, move, nextState) ?? BEYOND_LIMITS_MESSAGE);
    });
  // Players won't miss most of the moves that a round withholds, so only show those named by a refusal that has no
  // `when` condition.
  const unconditionalRefusals = refusals.filter(({ moves, when }) => moves !== undefined && when === undefined);
  const listExplainedWithheldMoves = (state: unknown) =>
    (game.listWithheldMoves?.(state) ?? []).flatMap((move) =>
      toForbiddenMoves(state, move, findRule(unconditionalRefusals, move, state)),
    );
  return {
    ...game,
    forbidden: (state) => [
      ...(game.forbidden?.(state) ?? []),
      ...listMovesBeyondLimits(state),
      ...listExplainedWithheldMoves(state),
    ],
  };
}
