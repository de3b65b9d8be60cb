import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayStartMs, describeDue, toLocalDate, toStudyDay } from '#study/scheduling/study-day.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** A time zone's offset, in minutes ahead of UTC. */
const anyOffset = fc.integer({ min: -12 * 60, max: 14 * 60 });
const anyDay = fc.integer({ min: -200_000, max: 200_000 });

/** Returns the UTC time (ms) at which a clock that's `offset` minutes ahead of UTC shows this local time. */
function toUtcMs(localTime: string, offset: number): number {
  return Date.parse(`${localTime}Z`) - offset * MINUTE_MS;
}

const getStudyDay = (localTime: string, offset: number): number =>
  toStudyDay({ at: toUtcMs(localTime, offset), offset });

test('the study day ends at exactly 04:00, in any time zone', async () => {
  await fc.assert(
    fc.property(anyDay, anyOffset, (studyDay, offset) => {
      const start = dayStartMs(studyDay, offset);
      expect(toStudyDay({ at: start, offset })).toBe(studyDay);
      expect(toStudyDay({ at: start - 1, offset })).toBe(studyDay - 1);
      expect(toStudyDay({ at: start + 24 * HOUR_MS - 1, offset })).toBe(studyDay);
    }),
  );
  expect(getStudyDay('2026-05-02T03:59:59.999', 120)).toBe(getStudyDay('2026-05-01T12:00', 120));
  expect(getStudyDay('2026-05-02T04:00', 120)).toBe(getStudyDay('2026-05-01T12:00', 120) + 1);
});

test('a study day still ends at 04:00 when the clocks change during its night', () => {
  // In Berlin on 29 March 2026, 02:00 becomes 03:00, so the day has 23 hours.
  const beforeSpring = getStudyDay('2026-03-28T22:00', 60);
  expect(getStudyDay('2026-03-29T03:30', 120)).toBe(beforeSpring);
  expect(getStudyDay('2026-03-29T04:00', 120)).toBe(beforeSpring + 1);
  // In Berlin on 25 October 2026, 03:00 becomes 02:00, so 02:30 happens twice.
  const beforeAutumn = getStudyDay('2026-10-24T22:00', 120);
  expect(getStudyDay('2026-10-25T02:30', 120)).toBe(beforeAutumn);
  expect(getStudyDay('2026-10-25T02:30', 60)).toBe(beforeAutumn);
  expect(getStudyDay('2026-10-25T04:00', 60)).toBe(beforeAutumn + 1);
});

test('a traveller’s study day follows their local calendar', () => {
  // 15:00 on 1 May in San Francisco is 19 hours after noon on 1 May in Tokyo, but it's the same study day.
  const tokyo = toUtcMs('2026-05-01T12:00', 540);
  const sanFrancisco = toUtcMs('2026-05-01T15:00', -420);
  expect(sanFrancisco - tokyo).toBe(19 * HOUR_MS);
  expect(toStudyDay({ at: sanFrancisco, offset: -420 })).toBe(toStudyDay({ at: tokyo, offset: 540 }));
  // Flying the other way, from San Francisco to Tokyo, can skip a study day.
  expect(getStudyDay('2026-05-03T06:00', 540) - getStudyDay('2026-05-01T20:00', -420)).toBe(2);
});

test('a study day has the date on which it begins', async () => {
  expect(toLocalDate(-1)).toEqual({ year: 1969, month: 12, day: 31 });
  expect(toLocalDate(11_016)).toEqual({ year: 2000, month: 2, day: 29 });
  await fc.assert(
    fc.property(anyDay, (studyDay) => {
      const date = new Date(studyDay * 24 * HOUR_MS);
      expect(toLocalDate(studyDay)).toEqual({
        year: date.getUTCFullYear(),
        month: date.getUTCMonth() + 1,
        day: date.getUTCDate(),
      });
    }),
    { numRuns: 2000 },
  );
});

test('after midnight, the date is still the previous evening’s', () => {
  expect(toLocalDate(getStudyDay('2028-03-01T01:30', 60))).toEqual({ year: 2028, month: 2, day: 29 });
});

test.each([
  [0, 'today'],
  [-3, 'today'],
  [1, 'tomorrow'],
  [2, 'in 2 days'],
  [9, 'in 9 days'],
  [13, 'in 13 days'],
  [14, 'in 2 weeks'],
  [21, 'in 3 weeks'],
  [55, 'in 8 weeks'],
  [56, 'in 2 months'],
  [122, 'in 4 months'],
  [365, 'in 12 months'],
  [548, 'in 2 years'],
  [36_500, 'in 100 years'],
])('a card due %i days from today comes back %s', (days, expectedText) => {
  expect(describeDue(20_500 + days, 20_500)).toBe(expectedText);
});
