import { counted } from '#base/plural.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import { countSolved, listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** "10 to solve", "3 of 10 solved" or "3 of 10 solved, plus 2 extras". Extras are never counted as work to do. */
export function formatPuzzleCount(puzzles: readonly PuzzleSummary[], rows: readonly PuzzleRow[]): string {
  const core = listCorePuzzles(puzzles);
  const solved = countSolved(core, rows);
  const extras = countSolved(listExtraPuzzles(puzzles), rows);
  if (core.length === 0) return `${extras} of ${counted(puzzles.length, 'extra')} solved`;
  if (solved + extras === 0) return `${core.length} to solve`;
  const plus = `plus ${counted(extras, 'extra')}`.replaceAll(' ', '\u00a0');
  return `${solved} of ${core.length} solved${extras > 0 ? `, ${plus}` : ''}`;
}
