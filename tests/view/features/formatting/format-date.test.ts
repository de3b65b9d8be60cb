import { expect, test } from 'vitest';
import {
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
