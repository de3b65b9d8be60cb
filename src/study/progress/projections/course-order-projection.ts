import type { Projection } from './projection.ts';
import type { CourseOrderRow } from './rows.ts';

/** Keeps the row small however long the log grows. The oldest entries are dropped first. */
const MAX_ENTRIES = 300;

/**
 * Records the order in which the learner worked on sections and attempts. The section and check rows only have
 * timestamps, which come from clocks that may be wrong.
 */
export const courseOrderProjection: Projection<'courseOrder'> = {
  initial: () => ({ worked: [], started: [] }),
  on: {
    sectionReached: recordSectionWork,
    sectionRead: recordSectionWork,
    sectionMarked: recordSectionWork,
    checkStarted: (row, event) => ({
      ...recordAttemptWork(row, event),
      started: moveToEnd(row.started, event.attempt),
    }),
    checkAnswered: recordAttemptWork,
    checkFinished: recordAttemptWork,
  },
};

function recordSectionWork(row: CourseOrderRow, { section }: { readonly section: string }): CourseOrderRow {
  return { ...row, worked: moveToEnd(row.worked, `section:${section}`) };
}

function recordAttemptWork(row: CourseOrderRow, { attempt }: { readonly attempt: string }): CourseOrderRow {
  return { ...row, worked: moveToEnd(row.worked, `check:${attempt}`) };
}

function moveToEnd(list: readonly string[], entry: string): readonly string[] {
  if (list.at(-1) === entry) return list;
  return [...list.filter((existing) => existing !== entry), entry].slice(-MAX_ENTRIES);
}
