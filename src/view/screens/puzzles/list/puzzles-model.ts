import { signal } from '@preact/signals';
import type { PuzzleSummary } from '#content/compiled.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import { loadAndWatch } from '#view/features/page/screen-model.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { findNextPuzzle } from '../next-puzzle.ts';

/** The learner's progress in each puzzle, kept in sync with the log. */
export function createPuzzlesModel({ progress, content }: Services) {
  const rows = signal<readonly PuzzleRow[]>([]);
  const knownSections = signal<ReadonlySet<string>>(new Set());
  const error = signal<StorageError | null>(null);
  const load = async () => {
    const [rowsResult, standing] = await Promise.all([progress.rows('puzzle'), readStanding({ progress, content })]);
    error.value = rowsResult.ok ? null : rowsResult.error;
    if (rowsResult.ok) rows.value = rowsResult.value;
    if (standing.ok) knownSections.value = standing.value.known;
  };
  return {
    rows,
    error,
    load,
    watch: () => loadAndWatch(progress, load, ['puzzle', 'section', 'check']),
    /**
     * Suggests a core puzzle from the sections that the learner knows: the last one played if it's still unsolved, or
     * else the next unsolved one.
     */
    suggestPuzzle: (puzzles: readonly PuzzleSummary[]): PuzzleSummary | undefined => {
      const readyPuzzles = puzzles.filter(({ section }) => knownSections.value.has(section));
      const [latestRow] = rows.value.toSorted((a, b) => b.lastAt - a.lastAt);
      const lastPlayed = readyPuzzles.find(({ id }) => id === latestRow?.puzzle);
      if (lastPlayed && !lastPlayed.isExtra && !computePuzzleProgress(lastPlayed, rows.value).isSolved) {
        return lastPlayed;
      }
      return findNextPuzzle(readyPuzzles, rows.value, lastPlayed?.id ?? '');
    },
  };
}
