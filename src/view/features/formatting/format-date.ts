import { DAY_MS, toLocalDate, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';

// The names are hard-coded, because creating a page's first `Intl.DateTimeFormat` delays Today by about 100 ms.
const weekdays = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const months = 'January February March April May June July August September October November December'.split(' ');

/** For example, "Tuesday". It's empty if the day isn't a valid date, which a device with a wrong clock can store. */
export const formatWeekday = (day: StudyDay): string => weekdays[new Date(day * DAY_MS).getUTCDay()] ?? '';

/** For example, "Tuesday 3 June". */
export const formatWeekdayAndDate = (day: StudyDay): string => `${formatWeekday(day)} ${formatDayAndMonth(day)}`;

/** For example, "June". */
export const formatMonth = (day: StudyDay): string => months[new Date(day * DAY_MS).getUTCMonth()] ?? '';

/** Returns "today", "yesterday" or the date. */
export function formatRelativeDate(day: StudyDay, today: StudyDay): string {
  if (day === today) return 'today';
  if (day === today - 1) return 'yesterday';
  return formatDate(day, today);
}

/** For example, "3 June". The year is added if it isn't the current one. */
export function formatDate(day: StudyDay, today: StudyDay): string {
  const { year } = toLocalDate(day);
  return year === toLocalDate(today).year ? formatDayAndMonth(day) : `${formatDayAndMonth(day)} ${year}`;
}

/** For example, "3 June 2026". A printed page needs the year, because it may be read much later. */
export const formatFullDate = (day: StudyDay): string => `${formatDayAndMonth(day)} ${toLocalDate(day).year}`;

/** The local time, such as "14:05". */
export const formatTime = ({ at, offset }: Instant): string =>
  new Date(at + offset * 60_000).toUTCString().split(' ')[4]?.slice(0, 5) ?? '';

/** Formats a timestamp in the current time zone, as in "yesterday at 21:04". */
export function formatDateTime(at: number, now: Instant): string {
  const { offset } = now;
  const toCalendarDay = (timeMs: number): number => Math.floor((timeMs + offset * 60_000) / DAY_MS);
  return `${formatRelativeDate(toCalendarDay(at), toCalendarDay(now.at))} at ${formatTime({ at, offset })}`;
}

/** Converts "2025-06-03" to "3 June 2025". */
export const formatIsoAsFullDate = (isoDate: string): string => formatFullDate(Date.parse(isoDate) / DAY_MS);

const formatDayAndMonth = (day: StudyDay): string => `${toLocalDate(day).day} ${formatMonth(day)}`;
