import type { Projection } from './projection.ts';
import type { CourseOrderRow } from './rows.ts';

/** The limit keeps the row small, however long the log grows. What drops out is older than everything that stays. */
const MOST_KEPT = 300;

/** The order in which the learner worked on sections and attempts. Their own rows only have times, from clocks that may be wrong. */
export const courseOrderProjection: Projection<'courseOrder'> = {
  initial: () => ({ worked: [], started: [] }),
  on: {
    sectionReached: withSection,
    sectionRead: withSection,
    sectionMarked: withSection,
    checkStarted: (row, event) => ({ ...withAttempt(row, event), started: endingWith(row.started, event.attempt) }),
    checkAnswered: withAttempt,
    checkFinished: withAttempt,
  },
};

function withSection(row: CourseOrderRow, { section }: { readonly section: string }): CourseOrderRow {
  return { ...row, worked: endingWith(row.worked, `section:${section}`) };
}

function withAttempt(row: CourseOrderRow, { attempt }: { readonly attempt: string }): CourseOrderRow {
  return { ...row, worked: endingWith(row.worked, `check:${attempt}`) };
}

function endingWith(list: readonly string[], last: string): readonly string[] {
  if (list.at(-1) === last) return list;
  return [...list.filter((each) => each !== last), last].slice(-MOST_KEPT);
}
