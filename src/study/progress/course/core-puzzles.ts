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
