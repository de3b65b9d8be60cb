import { expect, test } from 'vitest';
import {
  formatDateTime,
  formatRelativeDate,
  formatWeekdayAndDate,
  formatIsoAsFullDate,
} from '#view/features/formatting/format-date.ts';

const toEpochDay = (year: number, month: number, day: number) => Date.UTC(year, month - 1, day) / 86_400_000;
const today = toEpochDay(2026, 11, 22);

test('a day is formatted with its weekday and month', () => {
  expect(formatWeekdayAndDate(today)).toBe('Sunday 22 November');
});

test('a date is formatted as today or yesterday where possible, and leaves out the current year', () => {
  expect(formatRelativeDate(today, today)).toBe('today');
  expect(formatRelativeDate(today - 1, today)).toBe('yesterday');
  expect(formatRelativeDate(toEpochDay(2026, 3, 1), today)).toBe('1 March');
  expect(formatRelativeDate(toEpochDay(2025, 12, 31), today)).toBe('31 December 2025');
});

test('ISO dates in the content are formatted in the same style', () => {
  expect(formatIsoAsFullDate('2026-02-03')).toBe('3 February 2026');
});

test('a timestamp is formatted as a day and time in the learner’s time zone', () => {
  // `offset` is the UTC offset in minutes, so local time is an hour ahead of the times below.
  const now = { at: Date.UTC(2026, 2, 18, 8, 30), offset: 60 };
  expect(formatDateTime(Date.UTC(2026, 2, 17, 23, 5), now)).toBe('today at 00:05');
  expect(formatDateTime(Date.UTC(2026, 2, 17, 20, 5), now)).toBe('yesterday at 21:05');
  expect(formatDateTime(Date.UTC(2025, 11, 3, 20), now)).toBe('3 December 2025 at 21:00');
});
