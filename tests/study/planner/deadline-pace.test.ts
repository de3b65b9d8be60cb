import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getDailyShare, getDailySteps, isInLastQuarter } from '#study/planner/deadline-pace.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';

const MONDAY = Date.UTC(2026, 10, 23) / DAY_MS;
const WEEKEND = 0b110_0000;

const fourWeeks = { readyBy: MONDAY + 27, readyByWeekdays: 0, readyBySetDay: MONDAY };

test('cards are spread over the first three quarters of the days, and late ones are all required', () => {
  const getShare = (days: number) => getDailyShare(fourWeeks, MONDAY + days, 42);
  expect([0, 19, 20, 21, 27, 28].map(getShare)).toEqual([2, 21, 42, 42, 42, 0]);
});

test('only the chosen weekdays count, plus the current day', () => {
  const pace = { readyBy: MONDAY + 13, readyByWeekdays: WEEKEND, readyBySetDay: MONDAY };
  // On the first Monday, the 60 cards are divided over that day and three of the four chosen days.
  expect([0, 5, 6, 7, 12].map((days) => getDailyShare(pace, MONDAY + days, 60))).toEqual([15, 20, 30, 30, 60]);
});

test('late steps keep the full pace, unless the date needs more', () => {
  const getShare = (days: number) => getDailySteps(fourWeeks, MONDAY + days, 12, 42);
  expect([0, 15, 20, 21, 24, 27].map(getShare)).toEqual([1, 2, 2, 2, 3, 12]);
});

test.each([
  [1, 0],
  [2, 1],
  [7, 5],
  [14, 11],
  [28, 21],
])('the last quarter of %d days starts after %d', (days, learningDays) => {
  const pace = { ...fourWeeks, readyBy: MONDAY + days - 1 };
  expect([-1, 0].map((offset) => isInLastQuarter(pace, MONDAY + learningDays + offset))).toEqual([false, true]);
});

test('the last day asks for everything, even if none of the days was a chosen one', async () => {
  const property = fc.property(fc.nat(10), fc.nat(10), fc.nat(127), (readyBySetDay, days, readyByWeekdays) => {
    const pace = { readyBy: readyBySetDay + days, readyByWeekdays, readyBySetDay };
    expect([getDailyShare(pace, pace.readyBy, 24), getDailySteps(pace, pace.readyBy, 24, 28)]).toEqual([24, 24]);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('an earlier date never lowers the daily share', async () => {
  const anyPlan = fc.record({ today: fc.nat(40), days: fc.nat(90), weekdays: fc.nat(127), remaining: fc.nat(200) });
  const property = fc.property(anyPlan, fc.nat(90), ({ today, days, weekdays, remaining }, extraDays) => {
    const pace = { readyBy: today + days, readyByWeekdays: weekdays, readyBySetDay: 0 };
    for (const getShare of [getDailyShare, getDailySteps]) {
      const laterShare = getShare({ ...pace, readyBy: pace.readyBy + extraDays }, today, remaining, 200);
      expect(getShare(pace, today, remaining, 200)).toBeGreaterThanOrEqual(laterShare);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
});
