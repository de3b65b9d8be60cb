/** The course offers its core puzzles, and the extras are there for whoever looks for them. */
import type { PuzzleSummary } from '#content/compiled.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { computePuzzleProgress } from './puzzle-progress.ts';

const rankOf = ({ difficulty = Number.MAX_VALUE }: PuzzleSummary): number => difficulty;

/** In rising difficulty. Those without a difficulty follow in the course's order. */
export const listCorePuzzles = (puzzles: readonly PuzzleSummary[]): readonly PuzzleSummary[] =>
  puzzles.filter(({ isExtra }) => !isExtra).toSorted((a, b) => rankOf(a) - rankOf(b));

export const listExtraPuzzles = (puzzles: readonly PuzzleSummary[]): readonly PuzzleSummary[] =>
  puzzles.filter(({ isExtra }) => isExtra);

export const countSolvedPuzzles = (puzzles: readonly PuzzleSummary[], rows: readonly PuzzleRow[]): number =>
  puzzles.filter((puzzle) => computePuzzleProgress(puzzle, rows).isSolved).length;
