import type { PuzzleSummary } from '#content/compiled.ts';
import { listCorePuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** The puzzle to play after the one with the id `last`: the next core puzzle in the list that isn't solved. */
export function findNextPuzzle(
  puzzles: readonly PuzzleSummary[],
  rows: readonly PuzzleRow[],
  last: string,
): PuzzleSummary | undefined {
  const core = listCorePuzzles(puzzles);
  const index = core.findIndex(({ id }) => id === last);
  return [...core.slice(index + 1), ...core.slice(0, Math.max(0, index))].find(
    (puzzle) => !computePuzzleProgress(puzzle, rows).isSolved,
  );
}
