import type { PuzzleSummary } from '#content/compiled.ts';
import { puzzleProgress } from '#progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#progress/projections/rows.ts';

/** The puzzle to play after the one with the id `last`: the next one in the course that is neither solved nor extra. */
export function nextPuzzle(
  puzzles: readonly PuzzleSummary[],
  rows: readonly PuzzleRow[],
  last: string,
): PuzzleSummary | undefined {
  const index = puzzles.findIndex(({ id }) => id === last);
  return [...puzzles.slice(index + 1), ...puzzles.slice(0, Math.max(0, index))].find(
    (puzzle) => !puzzle.isExtra && !puzzleProgress(puzzle, rows).isSolved,
  );
}
