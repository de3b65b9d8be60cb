import { expect, test } from 'vitest';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { findNextPuzzle } from '#study/progress/course/core-puzzles.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

const puzzles = ['a', 'b', 'c', 'd'].map((id) => ({
  ...fixturePuzzle,
  id,
  ...('ad'.includes(id) && { isEasy: true as const }),
  rounds: [{ id: 'only', ask: '' }],
}));
const buildSolvedRow = (puzzle: string): PuzzleRow => ({
  puzzle,
  rounds: { only: { prediction: null, open: null, solves: [], isSolved: true } },
  cards: [],
  lastAt: 0,
});
/** Each character of `solvedIds` is the ID of a solved puzzle. */
const findNextId = (lastId: string, solvedIds: string) =>
  findNextPuzzle(puzzles, Array.from(solvedIds, buildSolvedRow), lastId)?.id;

test('the next puzzle is the next unsolved one, wrapping around at the end of the list', () => {
  expect([findNextId('b', 'b'), findNextId('b', 'bc'), findNextId('c', 'acd'), findNextId('c', 'abcd')]).toEqual([
    'c',
    'd',
    'b',
    undefined,
  ]);
});

test('a puzzle whose repair round is still unsolved isn’t skipped', () => {
  const withRepair = puzzles.map((puzzle) => (puzzle.id === 'c' ? { ...puzzle, hasRepair: true as const } : puzzle));
  expect(findNextPuzzle(withRepair, Array.from('bc', buildSolvedRow), 'b')?.id).toBe('c');
});

test('an extra puzzle is never the next one', () => {
  const withExtra = puzzles.map((puzzle) => (puzzle.id === 'c' ? { ...puzzle, isExtra: true as const } : puzzle));
  expect(findNextPuzzle(withExtra, [buildSolvedRow('b')], 'b')?.id).toBe('d');
});
