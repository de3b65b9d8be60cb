import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import type { CheckRow, DayRow } from '#study/progress/projections/rows.ts';

export interface CheckHistory {
  /** The attempts at every module's check. */
  readonly checks: readonly CheckRow[];
  readonly days: readonly DayRow[];
}

/**
 * Returns the day on which an attempt was finished or, if it's unfinished, started.
 *
 * A result doesn't record its time zone, but each day's row counts the checks finished on it. Matching the two up in
 * order gives a date that doesn't shift when the learner travels. `offset` is the current UTC offset in minutes, used
 * as a fallback.
 */
export function getAttemptDay(attempt: CheckRow, { checks, days }: CheckHistory, offset: number): StudyDay {
  const attemptTime = attempt.result?.at ?? attempt.startedAt;
  const finishTimes = checks.flatMap(({ result }) => result?.at ?? []).sort((a, b) => a - b);
  const finishDays = days
    .flatMap(({ day, checksFinished }) => Array.from({ length: checksFinished }, () => day))
    .sort((a, b) => a - b);
  // The two lists have different lengths if the same attempt was finished on two devices. The fallback is used then,
  // and also for an unfinished attempt.
  const loggedDay = finishTimes.length === finishDays.length ? finishDays[finishTimes.indexOf(attemptTime)] : undefined;
  return loggedDay ?? toStudyDay({ at: attemptTime, offset });
}
