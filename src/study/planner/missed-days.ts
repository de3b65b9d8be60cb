/**
 * Decides when to ask the learner whether their deadline's weekdays still suit them. The result only triggers that
 * question, and never changes the plan.
 */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { StudyRows } from './collection.ts';
import { isChosenDay } from './deadline-pace.ts';
import { listActiveDays } from './recent-days.ts';
import { DAYS_PER_WEEK } from './rhythm.ts';

const MISSED_DAYS_BEFORE_ASKING = 2;

/**
 * Whether the learner has missed at least two of their chosen study weekdays in the past week. Only days since they
 * last set the deadline's date or weekdays count, and it's false if they haven't chosen any weekdays.
 */
export function hasMissedChosenDays(
  { settings, days }: Pick<StudyRows, 'settings' | 'days'>,
  today: StudyDay,
): boolean {
  const { readyByWeekdays, deadlineChosenDay = today } = settings;
  if (readyByWeekdays === 0) return false;
  const activeDays = new Set(listActiveDays(days, today).map(({ day }) => day));
  const lastWeek = Array.from({ length: DAYS_PER_WEEK }, (_, index) => today - 1 - index);
  const missedDays = lastWeek.filter(
    (day) => day > deadlineChosenDay && isChosenDay(settings, day) && !activeDays.has(day),
  );
  return missedDays.length >= MISSED_DAYS_BEFORE_ASKING;
}
