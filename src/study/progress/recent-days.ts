import { isAfterPause } from '#scheduling/queue.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import type { DayRow } from './rows.ts';
import { WEEK_DAYS } from './weekly-review.ts';

export const isStudied = ({ graded, questions, sectionsRead, checksFinished, puzzlesSolved }: DayRow): boolean =>
  graded + questions + sectionsRead + checksFinished + puzzlesSolved > 0;

/** The days up to today on which the learner studied. A gap between them takes nothing away. */
export const studiedDays = (rows: readonly DayRow[], today: StudyDay): readonly DayRow[] =>
  rows.filter((row) => isStudied(row) && row.day <= today);

/**
 * For each of the last seven days up to today, whether the learner studied. They begin with the first day of study if
 * that is later, because an empty day before it would look like a missed one.
 */
export function recentDays(rows: readonly DayRow[], today: StudyDay): readonly boolean[] {
  const studied = new Set(studiedDays(rows, today).map(({ day }) => day));
  const first = Math.max(today - WEEK_DAYS + 1, Math.min(today, ...studied));
  return Array.from({ length: today - first + 1 }, (_, index) => studied.has(first + index));
}

/** For somebody who reviews once a week, a pause only begins after that week. */
export function isBackFromPause(rows: readonly DayRow[], today: StudyDay, isWeekly: boolean): boolean {
  const earlier = studiedDays(rows, today - 1).map(({ day }) => day);
  return earlier.length > 0 && isAfterPause({ today, lastStudyDay: Math.max(...earlier) + (isWeekly ? WEEK_DAYS : 0) });
}
