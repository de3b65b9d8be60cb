import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getDailyShare, getDailySteps } from '#study/planner/deadline-pace.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';

const MONDAY = Date.UTC(2026, 10, 23) / DAY_MS;
const WEEKEND = 0b110_0000;

test('work is spread evenly up to and including the deadline', () => {
  const getShare = (day: number) => getDailyShare({ readyBy: 100, readyByWeekdays: 0 }, day, 31);
  // The 31 remaining items are divided over 3, 2 and 1 days and rounded up. Day 101 is past the deadline.
  expect([98, 99, 100, 101].map(getShare)).toEqual([11, 16, 31, 0]);
});

test('only the chosen weekdays count, plus the current day', () => {
  const getShare = (days: number) =>
    getDailyShare({ readyBy: MONDAY + 13, readyByWeekdays: WEEKEND }, MONDAY + days, 60);
  // On the first Monday, the 60 items are divided over five days: that day and two weekends.
  expect([0, 5, 6, 7, 12, 13].map(getShare)).toEqual([12, 15, 20, 20, 30, 60]);
});

test.each([
  [8, 4],
  [15, 6],
  [21, 7],
])('%d steps in three days start with %d, which keeps the last day free if six a day are enough', (steps, share) => {
  expect(getDailySteps({ readyBy: MONDAY + 2, readyByWeekdays: 0 }, MONDAY, steps)).toBe(share);
});

test('an earlier deadline or fewer weekdays never lowers the daily share', () => {
  const anyPlan = fc.record({ today: fc.nat(6), days: fc.nat(90), weekdays: fc.nat(127), remaining: fc.nat(200) });
  const property = fc.property(
    anyPlan,
    fc.nat(90),
    fc.nat(127),
    ({ today, days, weekdays, remaining }, extraDays, keptWeekdays) => {
      const pace = { readyBy: today + days + extraDays, readyByWeekdays: weekdays };
      // A subset of the chosen weekdays. A mask of 0 means every day (127), so an empty subset falls back to the
      // original.
      const fewerWeekdays = (weekdays || 127) & keptWeekdays || weekdays;
      for (const getShare of [getDailyShare, getDailySteps]) {
        const share = getShare(pace, today, remaining);
        expect(getShare({ ...pace, readyBy: today + days }, today, remaining)).toBeGreaterThanOrEqual(share);
        expect(getShare({ ...pace, readyByWeekdays: fewerWeekdays }, today, remaining)).toBeGreaterThanOrEqual(share);
      }
    },
  );
  fc.assert(property, { seed: 1, numRuns: 2000 });
});
