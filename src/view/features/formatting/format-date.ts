import { DAY_MS, toLocalDate, type StudyDay } from '#study/scheduling/study-day.ts';

// The names are written out, because the first `Intl.DateTimeFormat` of a page delays Today by a tenth of a second.
const weekdays = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const months = 'January February March April May June July August September October November December'.split(' ');

/** "Tuesday". A device with a wrong clock can store a day that no date stands for, and such a day has no name. */
export const formatWeekday = (day: StudyDay): string => weekdays[new Date(day * DAY_MS).getUTCDay()] ?? '';

/** "Tuesday 3 June" */
export const formatWeekdayAndDate = (day: StudyDay): string => `${formatWeekday(day)} ${dayAndMonth(day)}`;

/** "June" */
export const formatMonth = (day: StudyDay): string => months[new Date(day * DAY_MS).getUTCMonth()] ?? '';

/** "today", "yesterday" or the date. */
export function formatRelativeDate(day: StudyDay, today: StudyDay): string {
  if (day === today) return 'today';
  if (day === today - 1) return 'yesterday';
  return formatDate(day, today);
}

/** "3 June", with the year if it is not the current one. */
export function formatDate(day: StudyDay, today: StudyDay): string {
  const { year } = toLocalDate(day);
  return year === toLocalDate(today).year ? dayAndMonth(day) : `${dayAndMonth(day)} ${year}`;
}

/** "3 June 2026". A printed page needs the year, because it may be read much later. */
export const formatFullDate = (day: StudyDay): string => `${dayAndMonth(day)} ${toLocalDate(day).year}`;

/** "3 June 2025" of "2025-06-03" */
export const formatIsoAsFullDate = (date: string): string => formatFullDate(Date.parse(date) / DAY_MS);

const dayAndMonth = (day: StudyDay): string => `${toLocalDate(day).day} ${formatMonth(day)}`;
