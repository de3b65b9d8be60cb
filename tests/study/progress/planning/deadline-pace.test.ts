import { expect, test } from 'vitest';
import { dayProjection } from '#progress/projections/day-projection.ts';
import { deadlinePace, sharePerVisit, visitsLeft } from '#progress/planning/deadline-pace.ts';

test.each([
  ['daily before any visit', 100, [], 1],
  ['daily if the gaps came before the deadline', 100, [86, 93], 1],
  ['daily after only one gap', 87, [86, 93], 1],
  ['weekly after two weekly gaps', 86, [86, 93], 7],
  ['the same once today is studied', 86, [86, 93, 100], 7],
  ['not slowed by a break that ends today', 80, [88, 90], 2],
  ['not slowed by the break before the last visit', 80, [87, 97], 3],
])('the rhythm is %s', (_name, deadlineSetOn, visits, gapDays) => {
  const days = visits.map((day) => ({ ...dayProjection.initial(String(day)), graded: 1 }));
  expect(deadlinePace({ readyBy: 120, deadlineSetOn }, days, 100).gapDays).toBe(gapDays);
});

test('a visit on the day of the deadline still counts', () => {
  const from = (day: number) => visitsLeft({ readyBy: 100, gapDays: 7 }, day);
  expect([86, 87, 93, 94, 100, 101, 120].map(from)).toEqual([3, 2, 2, 1, 1, 0, 0]);
});

test('work is spread evenly up to and including the deadline', () => {
  const on = (day: number) => sharePerVisit({ readyBy: 100, gapDays: 1 }, day, 31);
  expect([98, 99, 100, 101].map(on)).toEqual([11, 16, 31, 0]);
});
