import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import { explainSolutionPaths } from '#view/screens/puzzles/ending/explain-paths.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';

const [silenceRound] = fixturePuzzle.rounds as [ProvenRound];
const game = await loadGameOrThrow(silenceRound.system);

test('only the player’s own path is explained if every written explanation applies to it', () => {
  // A path lists the index of each chosen move. This is the stored solution: pay, deliver, time out.
  const { own, stored } = explainSolutionPaths(game, silenceRound, [0, 0, 1]);
  expect(own.map(({ why }) => why)).toEqual([undefined, undefined, 'It stops listening.']);
  expect(own.map(({ reached }) => reached)).toEqual([[], ['charged 1 time'], ['knows nothing']]);
  expect(stored).toEqual([]);
});

test('another path of the same length shows its own moves, without explanations that belong to other positions', () => {
  const { own, stored } = explainSolutionPaths(game, silenceRound, [0, 1, 0]);
  expect(own.map(({ move }) => move)).toEqual([
    'Customer pays 20',
    'Customer’s request times out',
    'Customer’s request to pay 20 (try 1) reaches Shop',
  ]);
  expect(own.map(({ why }) => why)).toEqual([undefined, undefined, undefined]);
  expect(own.at(-1)?.reached).toEqual(['charged 1 time']);
  expect(stored.at(-1)).toMatchObject({ move: 'Customer’s request times out', why: 'It stops listening.' });
});

test('if the player took longer or made no moves, only the shortest path is explained', () => {
  for (const path of [[0, 0, 0, 0], []]) expect(explainSolutionPaths(game, silenceRound, path).own).toEqual([]);
  expect(explainSolutionPaths(game, silenceRound, []).stored).toHaveLength(3);
});
