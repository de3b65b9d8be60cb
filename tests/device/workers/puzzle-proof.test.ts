import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import { searchPathToGoal, searchRound, type PathRequest } from '#device/workers/puzzle-proof.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

const page = { report: () => {} };
const proveRound = ({ system, goal }: Pick<ProvenRound, 'system' | 'goal'>, limit = 50_000) =>
  searchRound({ system, goal, limit }, page);

test('the worker finds the same proof that is stored with each round', async () => {
  for (const round of fixturePuzzle.rounds) {
    const proof = await proveRound(round);
    // `truth` is the stored proof, and its `par` is the fewest moves that solve the round.
    const { truth } = round;
    if (truth.kind === 'impossible') {
      const { states, depth, digest } = truth;
      expect(proof).toMatchObject({ kind: 'impossible', states, depth, digest });
    } else {
      expect(proof).toMatchObject({ kind: 'possible', states: truth.states });
      expect(proof.kind === 'possible' && proof.moves).toHaveLength(truth.par);
    }
  }
});

test('a search with too many states gives an unknown result, and a puzzle that cannot be set up says why', async () => {
  const [round] = fixturePuzzle.rounds as [ProvenRound];
  expect(await proveRound(round, 2)).toMatchObject({ kind: 'unknown', limit: 2 });
  const failure = await proveRound({ ...round, system: { protocol: 'ferries' } });
  expect(failure).toMatchObject({
    kind: 'failed',
    why: expect.stringContaining('there is no protocol ferries') as string,
  });
});

test('the worker also finds a path from a player’s position to the goal, and reports a search that cannot start', async () => {
  const [{ system, goal }] = fixturePuzzle.rounds as [ProvenRound];
  const findPath = async (overrides: Partial<PathRequest>) =>
    structuredClone(await searchPathToGoal({ system, goal, limit: 100, made: [], ...overrides }, page));
  // `made` is the player's moves so far. `openUntil` is the number of moves after which the goal was last reachable.
  expect(await findPath({ made: [0] })).toEqual({ kind: 'open', path: [0, 1] });
  expect(await findPath({ made: [0, 0, 0] })).toEqual({ kind: 'lost', openUntil: 2 });
  expect(await findPath({ system: { protocol: 'ferries' } })).toMatchObject({ kind: 'failed' });
});
