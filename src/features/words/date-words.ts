import { DAY_MS, localDateOf, type StudyDay } from '#scheduling/study-day.ts';

/** Names a part of a day's date. The formatter is slow to create, so it is made on first use and then kept. */
function namer(options: Intl.DateTimeFormatOptions): (day: StudyDay) => string {
  let formatter: Intl.DateTimeFormat | undefined;
  return (day) => {
    // A device with a wrong clock can store a day that no date stands for, and the formatter would throw.
    if (Number.isNaN(localDateOf(day).year)) return '';
    formatter ??= new Intl.DateTimeFormat('en', { ...options, timeZone: 'UTC' });
    return formatter.format(day * DAY_MS);
  };
}

/** "Tuesday" */
export const weekdayName = namer({ weekday: 'long' });

/** "Tuesday 3 June" */
export const dayWords = (day: StudyDay): string => `${weekdayName(day)} ${dayAndMonth(day)}`;

/** "June" */
export const monthName = namer({ month: 'long' });

/** "today", "yesterday" or "3 June", and with the year if it is not the current one. */
export function dateWords(day: StudyDay, today: StudyDay): string {
  if (day === today) return 'today';
  if (day === today - 1) return 'yesterday';
  const { year } = localDateOf(day);
  return year === localDateOf(today).year ? dayAndMonth(day) : `${dayAndMonth(day)} ${year}`;
}

/** "3 June 2026". A printed page needs the year, because it may be read much later. */
export const datedWords = (day: StudyDay): string => `${dayAndMonth(day)} ${localDateOf(day).year}`;

/** "3 June 2025" of "2025-06-03" */
export const isoDateWords = (date: string): string => datedWords(Date.parse(date) / DAY_MS);

const dayAndMonth = (day: StudyDay): string => `${localDateOf(day).day} ${monthName(day)}`;
