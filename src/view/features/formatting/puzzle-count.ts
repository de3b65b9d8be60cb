import { formatCount } from '#base/plural.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import { countSolvedPuzzles, listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** "10 to solve", "3 of 10 solved" or "3 of 10 solved, plus 2 extras". Extras are never counted as work to do. */
export function formatPuzzleCount(puzzles: readonly PuzzleSummary[], rows: readonly PuzzleRow[]): string {
  const core = listCorePuzzles(puzzles);
  const solved = countSolvedPuzzles(core, rows);
  const extras = countSolvedPuzzles(listExtraPuzzles(puzzles), rows);
  if (core.length === 0) return `${extras} of ${formatCount(puzzles.length, 'extra')} solved`;
  if (solved + extras === 0) return `${core.length} to solve`;
  const plus = `plus ${formatCount(extras, 'extra')}`.replaceAll(' ', '\u00a0');
  return `${solved} of ${core.length} solved${extras > 0 ? `, ${plus}` : ''}`;
}
