/** Says why a round refuses a move, because a move that just vanishes looks like a bug in the app. */
import type { Round } from '#content/puzzles/puzzle.ts';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';
import { compileCondition } from './game-condition.ts';
import { createMoveFilter } from './puzzle-restrictions.ts';

/** For a round that has no words of its own for a limit. */
export const BEYOND_LIMITS_MESSAGE = 'This would go beyond the limits of this round, which you find under Story.';

/** The same game, which also shows the moves that the round forbids. */
export function withForbiddenMoves(game: Game, { goal, refusals = [] }: Pick<Round, 'goal' | 'refusals'>): Game {
  const isGoal = compileCondition(goal, game);
  const ruleAmong = (among: typeof refusals, step: unknown, after: unknown): string | undefined =>
    among.find(
      ({ moves, when }) =>
        (moves === undefined || createMoveFilter(moves, game.listMoveNames)(step)) &&
        (when === undefined || compileCondition(when, game)(after)),
    )?.rule;
  const shown = (state: unknown, step: unknown, rule: string | undefined): readonly ForbiddenMove[] =>
    rule === undefined ? [] : game.handles(state, step).map((handle) => ({ handle, rule }));
  const beyondLimits = (state: unknown) =>
    game.system.moves(state).flatMap((step) => {
      const after = game.system.apply(state, step);
      if (game.isWithin(after) || isGoal(after)) return [];
      return shown(state, step, ruleAmong(refusals, step, after) ?? BEYOND_LIMITS_MESSAGE);
    });
  // Nobody misses most of the moves that a round leaves out, so only those are shown that a refusal names in any state.
  const always = refusals.filter(({ moves, when }) => moves !== undefined && when === undefined);
  const withheld = (state: unknown) =>
    (game.listWithheldMoves?.(state) ?? []).flatMap((step) => shown(state, step, ruleAmong(always, step, state)));
  return {
    ...game,
    forbidden: (state) => [...(game.forbidden?.(state) ?? []), ...beyondLimits(state), ...withheld(state)],
  };
}
