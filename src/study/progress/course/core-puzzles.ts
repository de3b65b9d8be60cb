/** The course only suggests core puzzles. Extra puzzles are there for learners who go looking for them. */
import type { PuzzleSummary } from '#content/compiled.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { computePuzzleProgress } from './puzzle-progress.ts';

const getDifficultyRank = ({ difficulty = Number.MAX_VALUE }: PuzzleSummary): number => difficulty;

/** Sorted from easiest to hardest. Puzzles without a difficulty come last, in course order. */
export const listCorePuzzles = (puzzles: readonly PuzzleSummary[]): readonly PuzzleSummary[] =>
  puzzles.filter(({ isExtra }) => !isExtra).toSorted((a, b) => getDifficultyRank(a) - getDifficultyRank(b));

export const listExtraPuzzles = (puzzles: readonly PuzzleSummary[]): readonly PuzzleSummary[] =>
  puzzles.filter(({ isExtra }) => isExtra);

export const countSolvedPuzzles = (puzzles: readonly PuzzleSummary[], rows: readonly PuzzleRow[]): number =>
  puzzles.filter((puzzle) => computePuzzleProgress(puzzle, rows).isSolved).length;

/** Suggests a core puzzle: the last one played if it's still unsolved, or else the next unsolved one. */
export function suggestPuzzle(
  puzzles: readonly PuzzleSummary[],
  rows: readonly PuzzleRow[],
): PuzzleSummary | undefined {
  const [latestRow] = rows.toSorted((a, b) => b.lastAt - a.lastAt);
  const lastPlayed = puzzles.find(({ id }) => id === latestRow?.puzzle);
  if (lastPlayed && !lastPlayed.isExtra && !computePuzzleProgress(lastPlayed, rows).isSolved) return lastPlayed;
  return findNextPuzzle(puzzles, rows, lastPlayed?.id ?? '');
}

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
