import { expect, test } from 'vitest';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { findNextPuzzle } from '#view/screens/puzzles/next-puzzle.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

const puzzles = ['a', 'b', 'c', 'd'].map((id) => ({
  ...fixturePuzzle,
  id,
  ...('ad'.includes(id) && { isEasy: true as const }),
  rounds: [{ id: 'only', ask: '' }],
}));
const solved = (puzzle: string): PuzzleRow => ({
  puzzle,
  rounds: { only: { prediction: null, open: null, solves: [], isSolved: true } },
  cards: [],
  lastAt: 0,
});
const after = (last: string, done: string) => findNextPuzzle(puzzles, Array.from(done, solved), last)?.id;

test('the next puzzle is the next one that is not solved, and after the last one the list begins again', () => {
  expect([after('b', 'b'), after('b', 'bc'), after('c', 'acd'), after('c', 'abcd')]).toEqual([
    'c',
    'd',
    'b',
    undefined,
  ]);
});

test('a puzzle whose repair is still open is not skipped', () => {
  const withRepair = puzzles.map((puzzle) => (puzzle.id === 'c' ? { ...puzzle, hasRepair: true as const } : puzzle));
  expect(findNextPuzzle(withRepair, Array.from('bc', solved), 'b')?.id).toBe('c');
});

test('an extra puzzle is never the next one', () => {
  const withExtra = puzzles.map((puzzle) => (puzzle.id === 'c' ? { ...puzzle, isExtra: true as const } : puzzle));
  expect(findNextPuzzle(withExtra, [solved('b')], 'b')?.id).toBe('d');
});
