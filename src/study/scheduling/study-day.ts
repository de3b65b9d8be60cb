/** A point in time, with the learner's UTC offset at that time. Every event has one. */
export interface Instant {
  /** UTC ms since 1970, according to a clock that may be wrong. */
  readonly at: number;
  /** How many minutes local time is ahead of UTC, such as 120 for Berlin in summer. */
  readonly offset: number;
}

/**
 * The number of days since 1 January 1970. A study day is a local calendar day, except that it ends at 04:00 the next
 * morning.
 */
export type StudyDay = number;

const MINUTE_MS = 60_000;
export const DAY_MS = 86_400_000;
const DAY_ROLLOVER_MS = 4 * 60 * MINUTE_MS;

export function toStudyDay({ at, offset }: Instant): StudyDay {
  return Math.floor((at + offset * MINUTE_MS - DAY_ROLLOVER_MS) / DAY_MS);
}

/**
 * Returns the time (UTC ms) at which a study day starts, which is 04:00 in a time zone `offset` minutes ahead of UTC.
 */
export function dayStartMs(day: StudyDay, offset: number): number {
  return day * DAY_MS + DAY_ROLLOVER_MS - offset * MINUTE_MS;
}

export interface LocalDate {
  readonly year: number;
  /** 1 to 12. */
  readonly month: number;
  /** 1 to 31. */
  readonly day: number;
}

/** Returns the calendar date of a study day. It uses UTC methods, so the device's time zone has no effect. */
export function toLocalDate(studyDay: StudyDay): LocalDate {
  // oxlint-disable-next-line no-restricted-globals -- This converts a given day and does not read the clock.
  const date = new Date(studyDay * DAY_MS);
  return { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() };
}

/** Describes when a card is due, as shown on a grade button: "tomorrow", "in 9 days", "in 3 weeks", "in 4 months". */
export function describeDue(day: StudyDay, today: StudyDay): string {
  const days = day - today;
  if (days <= 0) return 'today';
  if (days === 1) return 'tomorrow';
  // Switch to weeks at two weeks, to months at eight weeks, and to years at 18 months.
  if (days < 14) return `in ${days} days`;
  if (days < 56) return `in ${Math.round(days / 7)} weeks`;
  if (days < 548) return `in ${Math.round(days / 30.44)} months`;
  return `in ${Math.round(days / 365.25)} years`;
}
