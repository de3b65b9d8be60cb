import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices, type PathToGoal } from '#simulation/puzzles/path-to-goal.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { playChoices } from './shop-game.ts';
import { buildRoundGame, courseRounds } from './course-rounds.ts';

/** Runs the sliced search to completion, starting from the position after `playedMoves`. */
function findPathToGoal(
  game: Game,
  goal: Condition,
  playedMoves: readonly number[],
  limit = MAX_PROOF_STATES,
): PathToGoal {
  const search = pathToGoalInSlices(game, goal, playedMoves, { limit });
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}

/** A game with more states than this is too large to explore in full. */
const MAX_STATES = 3_000;

/**
 * Returns each state's distance from the goal in moves, by state key, or `null` if the game is too large. States that
 * can't reach the goal are omitted. This explores the whole game and works backwards from the goal, whereas the code
 * under test searches forwards from one position.
 */
function computeDistances({ system }: Game, isGoal: (state: unknown) => boolean): ReadonlyMap<string, number> | null {
  const predecessors = new Map<string, string[]>([[system.key(system.init()), []]]);
  const stack = [system.init()];
  const goalKeys: string[] = [];
  for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
    if (predecessors.size > MAX_STATES) return null;
    const key = system.key(state);
    if (isGoal(state)) goalKeys.push(key);
    for (const move of system.moves(state)) {
      const nextState = system.apply(state, move);
      const nextKey = system.key(nextState);
      const knownPredecessors = predecessors.get(nextKey);
      if (knownPredecessors) knownPredecessors.push(key);
      else {
        predecessors.set(nextKey, [key]);
        stack.push(nextState);
      }
    }
  }
  const distanceByKey = new Map(goalKeys.map((key) => [key, 0]));
  // Breadth-first search: iterating over a map also visits the entries added along the way, in insertion order.
  for (const [key, distance] of distanceByKey) {
    for (const predecessor of predecessors.get(key) ?? []) {
      if (!distanceByKey.has(predecessor)) distanceByKey.set(predecessor, distance + 1);
    }
  }
  return distanceByKey;
}

const candidates = courseRounds.filter(([, , { truth }]) => truth?.kind === 'possible' && truth.states <= MAX_STATES);
const sampledRounds = sampleUntilRelease(candidates, 10);
const smallRounds = sampledRounds.flatMap(([puzzleId, roundId, round]) => {
  const game = buildRoundGame(round);
  const distanceByKey = computeDistances(game, compileCondition(round.goal, game));
  return distanceByKey ? [[puzzleId, roundId, round, game, distanceByKey] as const] : [];
});

test('enough rounds are small enough to explore in full', () => {
  // Expect more than 20 if every candidate was tried, and more than 3 in a sample.
  expect(smallRounds.length).toBeGreaterThan(sampledRounds.length === candidates.length ? 20 : 3);
});

test.each(smallRounds)(
  '%s / %s: along the stored solution, the path’s length is the number of moves left',
  (_, _roundId, { goal, truth }, game) => {
    const path = truth?.kind === 'possible' ? truth.path : [];
    for (let moveCount = 0; moveCount <= path.length; moveCount++) {
      expect(findPathToGoal(game, goal, path.slice(0, moveCount))).toMatchObject({
        kind: 'open',
        path: { length: path.length - moveCount },
      });
    }
  },
);

test.each(smallRounds)(
  '%s / %s: from any position, the result is a shortest path, or the last position that had one',
  async (_, _roundId, { goal }, game, distanceByKey) => {
    const choices = fc.array(fc.nat(50), { maxLength: 15 });
    await fc.assert(
      fc.property(choices, (picks) => {
        const { states, indexes } = playChoices(game, picks);
        const movesLeft = states.map((state) => distanceByKey.get(game.system.key(state)));
        const result = findPathToGoal(game, goal, indexes);
        if (movesLeft.at(-1) === undefined) {
          expect(result).toEqual({ kind: 'lost', openUntil: movesLeft.indexOf(undefined) - 1 });
          return;
        }
        expect(result).toMatchObject({ kind: 'open', path: { length: movesLeft.at(-1) } });
        const finalState = playChoices(game, [...indexes, ...(result.kind === 'open' ? result.path : [])]).states.at(
          -1,
        );
        expect(distanceByKey.get(game.system.key(finalState))).toBe(0);
      }),
      { numRuns: 12 },
    );
  },
);

test('a search that reaches its limit returns unknown', () => {
  const [, , { goal }, game] = smallRounds[0]!;
  expect(findPathToGoal(game, goal, [], 2)).toEqual({ kind: 'unknown' });
});
