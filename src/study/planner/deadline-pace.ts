/** The pace of a deadline. Today's plan, its warning and the forecast in Settings all take it from here. */
import type { StudyDay } from '#scheduling/study-day.ts';
import { earlierVisits } from './recent-days.ts';
import type { DayRow, SettingsRow } from '#progress/projections/rows.ts';

export interface DeadlinePace {
  readonly readyBy: StudyDay;
  /** How many days the plan allows for between one visit and the next. */
  readonly gapDays: number;
}

type DeadlineSettings = Pick<SettingsRow, 'readyBy' | 'deadlineSetOn'>;

const RECENT_GAPS = 3;
/** Without this cap, one long break would put the rest of the course into a daily learner's next visit. */
const MOST_STEPS_FOR_DAYS_OFF = 6;

/** Plans for the longest recent gap, because finishing early costs less than counting on a visit that never comes. */
export const deadlinePace = (settings: DeadlineSettings, days: readonly DayRow[], today: StudyDay): DeadlinePace => ({
  readyBy: settings.readyBy,
  gapDays: Math.max(1, ...recentGaps(settings, days, today)),
});

/** Counts only on a gap that the learner has left twice in a row, so a single break doesn't change it. */
export function usualPace(settings: DeadlineSettings, days: readonly DayRow[], today: StudyDay): DeadlinePace {
  const [last = 1, before = 1] = recentGaps(settings, days, today);
  return { readyBy: settings.readyBy, gapDays: Math.min(last, before) };
}

/** The latest first. People study differently once they have a deadline, so only the visits since it was set count. */
function recentGaps(
  { deadlineSetOn = Infinity }: DeadlineSettings,
  days: readonly DayRow[],
  today: StudyDay,
): readonly number[] {
  const visits = earlierVisits(days, today).filter((day) => day >= deadlineSetOn);
  return visits.slice(0, RECENT_GAPS).map((day, index) => (visits[index - 1] ?? today) - day);
}

/** How many visits to expect up to and including the deadline, starting with one on `day`. */
export const visitsLeft = ({ readyBy, gapDays }: DeadlinePace, day: StudyDay): number =>
  Math.max(0, Math.floor((readyBy - day) / gapDays) + 1);

/** One visit's share of the cards or steps that were left when it began. It's 0 after the deadline. */
export const sharePerVisit = (pace: DeadlinePace, day: StudyDay, remaining: number): number =>
  pace.readyBy < day ? 0 : Math.ceil(remaining / visitsLeft(pace, day));

/** Only steps need a cap, because the daily time limit already caps the cards. */
export const stepsPerVisit = (pace: DeadlinePace, usual: DeadlinePace, day: StudyDay, remaining: number): number =>
  Math.max(
    sharePerVisit(usual, day, remaining),
    Math.min(MOST_STEPS_FOR_DAYS_OFF, sharePerVisit(pace, day, remaining)),
  );
