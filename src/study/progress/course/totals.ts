/** Counts what a learner has done since they began. A break lowers none of these numbers. */
import type { OutageSummary, PuzzleSummary } from '#content/compiled.ts';
import { listOutages } from './outages.ts';
import { computePuzzleProgress } from './puzzle-progress.ts';
import type { PromptRow, PuzzleRow, SectionRow } from '#study/progress/projections/rows.ts';

export interface ProgressTotals {
  /** Deeper sections count too, but those that were skipped or only covered by a check do not. */
  readonly sections: number;
  readonly puzzles: number;
  readonly outages: number;
}

interface Done {
  readonly sections: readonly SectionRow[];
  readonly puzzles: readonly PuzzleRow[];
  readonly prompts: readonly PromptRow[];
}

export function computeProgressTotals(
  done: Done,
  puzzles: readonly PuzzleSummary[],
  incidents: readonly OutageSummary[],
): ProgressTotals {
  return {
    sections: done.sections.filter(({ isRead, isSkipped }) => isRead && !isSkipped).length,
    puzzles: puzzles.filter((puzzle) => computePuzzleProgress(puzzle, done.puzzles).isSolved).length,
    outages: listOutages(incidents, done.prompts).filter(({ isDone }) => isDone).length,
  };
}
