/** A moment, and how far the learner's local time was ahead of UTC. Every event has one. */
export interface Instant {
  /** UTC ms since 1970, by a clock that may be wrong. */
  readonly at: number;
  /** Minutes that local time was ahead of UTC: 120 for Berlin in summer. */
  readonly offset: number;
}

/** A study day, counted from 1 January 1970: the local calendar day, which ends at 04:00 the next morning. */
export type StudyDay = number;

const MINUTE_MS = 60_000;
export const DAY_MS = 86_400_000;
const CUT_OFF_MS = 4 * 60 * MINUTE_MS;

export function toStudyDay({ at, offset }: Instant): StudyDay {
  return Math.floor((at + offset * MINUTE_MS - CUT_OFF_MS) / DAY_MS);
}

/** The instant (UTC ms) at which a study day begins, 04:00, for someone whose clock is `offset` minutes ahead of UTC. */
export function dayStartMs(day: StudyDay, offset: number): number {
  return day * DAY_MS + CUT_OFF_MS - offset * MINUTE_MS;
}

export interface LocalDate {
  readonly year: number;
  /** 1 to 12. */
  readonly month: number;
  /** 1 to 31. */
  readonly day: number;
}

/** The calendar date of a study day. Counting in UTC keeps the device's time zone out of it. */
export function toLocalDate(studyDay: StudyDay): LocalDate {
  // oxlint-disable-next-line no-restricted-globals -- This converts a given day and does not read the clock.
  const date = new Date(studyDay * DAY_MS);
  return { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() };
}

/** When a card comes back, in the words of a button: "tomorrow", "in 9 days", "in 3 weeks", "in 4 months". */
export function describeDue(day: StudyDay, today: StudyDay): string {
  const days = day - today;
  if (days <= 0) return 'today';
  if (days === 1) return 'tomorrow';
  if (days < 14) return `in ${days} days`;
  if (days < 56) return `in ${Math.round(days / 7)} weeks`;
  if (days < 548) return `in ${Math.round(days / 30.44)} months`;
  return `in ${Math.round(days / 365.25)} years`;
}
