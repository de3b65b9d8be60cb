import { formatCount } from '#base/plural.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import { countSolvedPuzzles, listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/**
 * For example, "10 to solve", "3 of 10 solved" or "3 of 10 solved, plus 2 extras". Extras are optional puzzles, and
 * only count towards the total if there are no others.
 */
export function formatPuzzleCount(puzzles: readonly PuzzleSummary[], rows: readonly PuzzleRow[]): string {
  const corePuzzles = listCorePuzzles(puzzles);
  const solvedCore = countSolvedPuzzles(corePuzzles, rows);
  const solvedExtras = countSolvedPuzzles(listExtraPuzzles(puzzles), rows);
  if (corePuzzles.length === 0) return `${solvedExtras} of ${formatCount(puzzles.length, 'extra')} solved`;
  if (solvedCore + solvedExtras === 0) return `${corePuzzles.length} to solve`;
  // Non-breaking spaces keep the suffix on one line.
  const extrasSuffix = `plus ${formatCount(solvedExtras, 'extra')}`.replaceAll(' ', '\u00a0');
  return `${solvedCore} of ${corePuzzles.length} solved${solvedExtras > 0 ? `, ${extrasSuffix}` : ''}`;
}
