/** Counts everything that a learner has finished so far. Taking a break never lowers these numbers. */
import type { OutageSummary, PuzzleSummary } from '#content/compiled.ts';
import { listOutages } from './outages.ts';
import { computePuzzleProgress } from './puzzle-progress.ts';
import type { PromptRow, PuzzleRow, SectionRow } from '#study/progress/projections/rows.ts';

export interface ProgressTotals {
  /** Includes deeper sections, but not sections that were skipped or only covered by passing a check. */
  readonly sections: number;
  readonly puzzles: number;
  readonly outages: number;
}

interface ProgressRows {
  readonly sections: readonly SectionRow[];
  readonly puzzles: readonly PuzzleRow[];
  readonly prompts: readonly PromptRow[];
}

export function computeProgressTotals(
  rows: ProgressRows,
  puzzles: readonly PuzzleSummary[],
  outages: readonly OutageSummary[],
): ProgressTotals {
  return {
    sections: rows.sections.filter(({ isRead, isSkipped }) => isRead && !isSkipped).length,
    puzzles: puzzles.filter((puzzle) => computePuzzleProgress(puzzle, rows.puzzles).isSolved).length,
    outages: listOutages(outages, rows.prompts).filter(({ isDone }) => isDone).length,
  };
}
