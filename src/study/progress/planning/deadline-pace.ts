/** The pace of a deadline. Today's plan, its warning and the forecast in Settings all take it from here. */
import type { StudyDay } from '#scheduling/study-day.ts';
import { earlierVisits } from './recent-days.ts';
import type { DayRow, SettingsRow } from '#progress/projections/rows.ts';

export interface DeadlinePace {
  readonly readyBy: StudyDay;
  /** The expected number of days from one visit to the next. */
  readonly gapDays: number;
}

/**
 * People study differently once they have a deadline, so this assumes daily visits until two gaps have passed since it
 * was set. It then uses the shorter of the last two, so that one break changes nothing.
 */
export function deadlinePace(
  { readyBy, deadlineSetOn = Infinity }: Pick<SettingsRow, 'readyBy' | 'deadlineSetOn'>,
  days: readonly DayRow[],
  today: StudyDay,
): DeadlinePace {
  const [last, before] = earlierVisits(days, today).filter((day) => day >= deadlineSetOn);
  return { readyBy, gapDays: last === undefined || before === undefined ? 1 : Math.min(today - last, last - before) };
}

/** How many visits to expect up to and including the deadline, starting with one on `day`. */
export const visitsLeft = ({ readyBy, gapDays }: DeadlinePace, day: StudyDay): number =>
  Math.max(0, Math.floor((readyBy - day) / gapDays) + 1);

/** One visit's share of the cards or steps that were left when it began. It's 0 after the deadline. */
export const sharePerVisit = (pace: DeadlinePace, day: StudyDay, remaining: number): number =>
  pace.readyBy < day ? 0 : Math.ceil(remaining / visitsLeft(pace, day));
