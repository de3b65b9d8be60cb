import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import type { CheckRow, DayRow } from '#study/progress/projections/rows.ts';

export interface CheckHistory {
  /** The attempts of all modules. */
  readonly checks: readonly CheckRow[];
  readonly days: readonly DayRow[];
}

/**
 * The day on which an attempt was finished, or else begun. A result has no time zone, but each day counts its finished
 * checks, so their order gives a date that stays when the learner travels. `offset` is the present one, in minutes.
 */
export function getAttemptDay(attempt: CheckRow, { checks, days }: CheckHistory, offset: number): StudyDay {
  const at = attempt.result?.at ?? attempt.startedAt;
  const times = checks.flatMap(({ result }) => result?.at ?? []).sort((one, other) => one - other);
  const dates = days
    .flatMap(({ day, checksFinished }) => Array.from({ length: checksFinished }, () => day))
    .sort((one, other) => one - other);
  // The two lists differ if one attempt was finished on two devices.
  const logged = times.length === dates.length ? dates[times.indexOf(at)] : undefined;
  return logged ?? toStudyDay({ at, offset });
}
