import { expect, test } from 'vitest';
import {
  formatRelativeDate,
  formatWeekdayAndDate,
  formatIsoAsFullDate,
} from '#view/features/formatting/format-date.ts';

const dayOf = (year: number, month: number, day: number) => Date.UTC(year, month - 1, day) / 86_400_000;
const today = dayOf(2026, 11, 22);

test('a day is written with its weekday and its month', () => {
  expect(formatWeekdayAndDate(today)).toBe('Sunday 22 November');
});

test('a date is written as today or yesterday, and has a year only if it is not in this one', () => {
  expect(formatRelativeDate(today, today)).toBe('today');
  expect(formatRelativeDate(today - 1, today)).toBe('yesterday');
  expect(formatRelativeDate(dayOf(2026, 3, 1), today)).toBe('1 March');
  expect(formatRelativeDate(dayOf(2025, 12, 31), today)).toBe('31 December 2025');
});

test('dates in the content are written in the same way', () => {
  expect(formatIsoAsFullDate('2026-02-03')).toBe('3 February 2026');
});
