/** Counts what a learner has done since they began. A break lowers none of these numbers. */
import type { OutageSummary, PuzzleSummary } from '#content/compiled.ts';
import { outagesOf } from './outages.ts';
import { puzzleProgress } from './puzzle-progress.ts';
import type { PromptRow, PuzzleRow, SectionRow } from '#study/progress/projections/rows.ts';

export interface Totals {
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

export function totalsOf(done: Done, puzzles: readonly PuzzleSummary[], incidents: readonly OutageSummary[]): Totals {
  return {
    sections: done.sections.filter(({ isRead, isSkipped }) => isRead && !isSkipped).length,
    puzzles: puzzles.filter((puzzle) => puzzleProgress(puzzle, done.puzzles).isSolved).length,
    outages: outagesOf(incidents, done.prompts).filter(({ isDone }) => isDone).length,
  };
}
