import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices, type PathToGoal } from '#simulation/puzzles/path-to-goal.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { playChoices } from './shop-game.ts';
import { buildRoundGame, courseRounds } from './course-rounds.ts';

function pathToGoal(game: Game, goal: Condition, made: readonly number[], limit = MAX_PROOF_STATES): PathToGoal {
  const steps = pathToGoalInSlices(game, goal, made, { limit });
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/** More states than this make a game too large to look at all of it. */
const MOST = 3_000;

/**
 * How many moves each state is away from the goal, by its key. States that cannot reach it are missing. This looks at the
 * whole game and goes back from the goal, while the code under test searches forward from one position.
 */
function distances({ system }: Game, isGoal: (state: unknown) => boolean): ReadonlyMap<string, number> | null {
  const before = new Map<string, string[]>([[system.key(system.init()), []]]);
  const open = [system.init()];
  const reached: string[] = [];
  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    if (before.size > MOST) return null;
    const key = system.key(state);
    if (isGoal(state)) reached.push(key);
    for (const step of system.moves(state)) {
      const next = system.apply(state, step);
      const nextKey = system.key(next);
      const known = before.get(nextKey);
      if (known) known.push(key);
      else {
        before.set(nextKey, [key]);
        open.push(next);
      }
    }
  }
  const away = new Map(reached.map((key) => [key, 0]));
  // A map can grow while it is read, and its entries come in the order of their distance.
  for (const [key, distance] of away) {
    for (const earlier of before.get(key) ?? []) if (!away.has(earlier)) away.set(earlier, distance + 1);
  }
  return away;
}

const candidates = courseRounds.filter(([, , { truth }]) => truth?.kind === 'possible' && truth.states <= MOST);
const chosen = sampleUntilRelease(candidates, 10);
const small = chosen.flatMap(([puzzle, id, round]) => {
  const game = buildRoundGame(round);
  const away = distances(game, compileCondition(round.goal, game));
  return away ? [[puzzle, id, round, game, away] as const] : [];
});

test('enough puzzles are small enough to look at all of their positions', () => {
  expect(small.length).toBeGreaterThan(chosen.length === candidates.length ? 20 : 3);
});

test.each(small)(
  '%s / %s: along the stored solution, the answer counts the moves that are left',
  (_, _id, { goal, truth }, game) => {
    const path = truth?.kind === 'possible' ? truth.path : [];
    for (let made = 0; made <= path.length; made++) {
      expect(pathToGoal(game, goal, path.slice(0, made))).toMatchObject({
        kind: 'open',
        path: { length: path.length - made },
      });
    }
  },
);

test.each(small)(
  '%s / %s: from any position, the answer is a shortest path, or the last position that had one',
  (_, _id, { goal }, game, away) => {
    const choices = fc.array(fc.nat(50), { maxLength: 15 });
    fc.assert(
      fc.property(choices, (wanted) => {
        const { states, indexes } = playChoices(game, wanted);
        const left = states.map((state) => away.get(game.system.key(state)));
        const answer = pathToGoal(game, goal, indexes);
        if (left.at(-1) === undefined) {
          expect(answer).toEqual({ kind: 'lost', openUntil: left.indexOf(undefined) - 1 });
          return;
        }
        expect(answer).toMatchObject({ kind: 'open', path: { length: left.at(-1) } });
        const end = playChoices(game, [...indexes, ...(answer.kind === 'open' ? answer.path : [])]).states.at(-1);
        expect(away.get(game.system.key(end))).toBe(0);
      }),
      { numRuns: 12 },
    );
  },
);

test('a search that reaches its limit says that it does not know', () => {
  const [, , { goal }, game] = small[0]!;
  expect(pathToGoal(game, goal, [], 2)).toEqual({ kind: 'unknown' });
});
