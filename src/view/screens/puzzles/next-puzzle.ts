import type { PuzzleSummary } from '#content/compiled.ts';
import { listCorePuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/**
 * Returns the next unsolved core puzzle after `lastId`, wrapping around but never returning `lastId` itself. If
 * `lastId` isn't a core puzzle in the list, the search starts from the beginning.
 */
export function findNextPuzzle(
  puzzles: readonly PuzzleSummary[],
  rows: readonly PuzzleRow[],
  lastId: string,
): PuzzleSummary | undefined {
  const corePuzzles = listCorePuzzles(puzzles);
  const index = corePuzzles.findIndex(({ id }) => id === lastId);
  return [...corePuzzles.slice(index + 1), ...corePuzzles.slice(0, Math.max(0, index))].find(
    (puzzle) => !computePuzzleProgress(puzzle, rows).isSolved,
  );
}
