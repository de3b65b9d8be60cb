import { localDateOf, weekdayOf, type StudyDay } from '#scheduling/study-day.ts';

const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
const weekdays = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

/** "Tuesday" */
export const weekdayName = (day: StudyDay): string => weekdays[weekdayOf(day)] ?? '';

/** "Tuesday 3 June" */
export const dayWords = (day: StudyDay): string => `${weekdayName(day)} ${dayAndMonth(day)}`;

/** "June" */
export const monthName = (day: StudyDay): string => months[localDateOf(day).month - 1] ?? '';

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
export function isoDateWords(date: string): string {
  const [year, month, day] = date.split('-').map(Number);
  return `${day} ${months[(month ?? 0) - 1]} ${year}`;
}

const dayAndMonth = (day: StudyDay): string => `${localDateOf(day).day} ${monthName(day)}`;
