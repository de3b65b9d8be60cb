import { expect, test } from 'vitest';
import { formatPuzzleCount } from '#view/features/formatting/puzzle-count.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

/**
 * Formats the count for a set of puzzles. Each character of `ids` and `solvedIds` is a puzzle ID. The puzzles x and y
 * are marked as extras.
 */
function formatCountFor(ids: string, solvedIds: string): string {
  const rounds = [{ id: 'only', ask: '' }];
  const puzzles = Array.from(ids, (id) => ({
    ...fixturePuzzle,
    id,
    rounds,
    ...(id >= 'x' && { isExtra: true as const }),
  }));
  const solvedRound = { prediction: null, open: null, solves: [], isSolved: true };
  const rows = Array.from(solvedIds, (puzzle): PuzzleRow => ({
    puzzle,
    rounds: { only: solvedRound },
    cards: [],
    lastAt: 0,
  }));
  return formatPuzzleCount(puzzles, rows).replaceAll(/\s/g, ' ');
}

test.each([
  ['abxy', '', '2 to solve'],
  ['abxy', 'a', '1 of 2 solved'],
  ['abxy', 'x', '0 of 2 solved, plus 1 extra'],
  ['abxy', 'abxy', '2 of 2 solved, plus 2 extras'],
  ['xy', 'x', '1 of 2 extras solved'],
])('the puzzles %s, with “%s” solved, count as “%s”', (ids, solvedIds, expectedText) => {
  expect(formatCountFor(ids, solvedIds)).toBe(expectedText);
});
