/** Decides when to ask whether a deadline's weekdays are still right. The answer never changes the plan by itself. */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { StudyRows } from './collection.ts';
import { isChosenDay } from './deadline-pace.ts';
import { listActiveDays } from './recent-days.ts';
import { DAYS_PER_WEEK } from './rhythm.ts';

const MISSED_DAYS_BEFORE_ASKING = 2;

/** Whether the learner has missed two chosen days in the last week, counting from when they last chose. */
export function hasMissedChosenDays(
  { settings, days }: Pick<StudyRows, 'settings' | 'days'>,
  today: StudyDay,
): boolean {
  const { readyByWeekdays, deadlineChosenDay = today } = settings;
  if (readyByWeekdays === 0) return false;
  const studied = new Set(listActiveDays(days, today).map(({ day }) => day));
  const lastWeek = Array.from({ length: DAYS_PER_WEEK }, (_, index) => today - 1 - index);
  const missed = lastWeek.filter((day) => day > deadlineChosenDay && isChosenDay(settings, day) && !studied.has(day));
  return missed.length >= MISSED_DAYS_BEFORE_ASKING;
}
