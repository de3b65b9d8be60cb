import { signal } from '@preact/signals';
import type { PuzzleSummary } from '#content/compiled.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { loadAndWatch } from '#view/features/page/screen-model.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { findNextPuzzle } from './next-puzzle.ts';

/** How each puzzle stands, kept in step with the log. */
export function createPuzzlesModel({ progress, content }: Services) {
  const rows = signal<readonly PuzzleRow[]>([]);
  const known = signal<ReadonlySet<string>>(new Set());
  const error = signal<StorageError | null>(null);
  const load = async () => {
    const [read, standing] = await Promise.all([progress.rows('puzzle'), readStanding({ progress, content })]);
    error.value = read.ok ? null : read.error;
    if (read.ok) rows.value = read.value;
    if (standing.ok) known.value = standing.value.known;
  };
  return {
    rows,
    error,
    load,
    watch: () => loadAndWatch(progress, load, ['puzzle', 'section', 'check']),
    /** Among the puzzles of known sections, the one that was played last if it is not solved, or else the next. */
    upNext: (puzzles: readonly PuzzleSummary[]): PuzzleSummary | undefined => {
      const taught = puzzles.filter(({ section }) => known.value.has(section));
      const [latest] = rows.value.toSorted((one, other) => other.lastAt - one.lastAt);
      const last = taught.find(({ id }) => id === latest?.puzzle);
      if (last && !last.isExtra && !computePuzzleProgress(last, rows.value).isSolved) return last;
      return findNextPuzzle(taught, rows.value, last?.id ?? '');
    },
  };
}
