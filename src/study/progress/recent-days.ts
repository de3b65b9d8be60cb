import type { StudyDay } from '#scheduling/study-day.ts';
import type { DayRow } from './rows.ts';
import { minutesOf } from './usual-minutes.ts';

export const WEEK_DAYS = 7;

/** The days up to today on which the learner studied. A gap between them takes nothing away. */
export const studiedDays = (rows: readonly DayRow[], today: StudyDay): readonly DayRow[] =>
  rows.filter((row) => minutesOf(row) > 0 && row.day <= today);

/**
 * For each of the last seven days up to today, whether the learner studied. They begin with the first day of study if
 * that is later, because an empty day before it would look like a missed one.
 */
export function recentDays(rows: readonly DayRow[], today: StudyDay): readonly boolean[] {
  const studied = new Set(studiedDays(rows, today).map(({ day }) => day));
  const first = Math.max(today - WEEK_DAYS + 1, Math.min(today, ...studied));
  return Array.from({ length: today - first + 1 }, (_, index) => studied.has(first + index));
}
