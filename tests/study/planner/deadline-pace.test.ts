import { expect, test } from 'vitest';
import { dayProjection } from '#progress/projections/day-projection.ts';
import { deadlinePace, sharePerVisit, usualPace, visitsLeft } from '#planner/deadline-pace.ts';

test.each([
  ['before any visit', 1, 1, 100, []],
  ['if the gaps came before the deadline', 1, 1, 100, [86, 93]],
  ['after only one gap', 7, 1, 87, [86, 93]],
  ['after two weekly gaps', 7, 7, 86, [86, 93]],
  ['once today is studied too', 7, 7, 86, [86, 93, 100]],
  ['after a break that ends today', 10, 2, 80, [88, 90]],
  ['two visits after a break', 10, 1, 80, [88, 98, 99]],
  ['three visits after a break', 1, 1, 80, [87, 97, 98, 99]],
])(
  '%s, the plan allows for %d days between visits, and %d is usual',
  (_name, longest, usual, deadlineSetOn, visits) => {
    const days = visits.map((day) => ({ ...dayProjection.initial(String(day)), graded: 1 }));
    const gaps = [deadlinePace, usualPace].map((paceOf) => paceOf({ readyBy: 120, deadlineSetOn }, days, 100).gapDays);
    expect(gaps).toEqual([longest, usual]);
  },
);

test('a visit on the day of the deadline still counts', () => {
  const from = (day: number) => visitsLeft({ readyBy: 100, gapDays: 7 }, day);
  expect([86, 87, 93, 94, 100, 101, 120].map(from)).toEqual([3, 2, 2, 1, 1, 0, 0]);
});

test('work is spread evenly up to and including the deadline', () => {
  const on = (day: number) => sharePerVisit({ readyBy: 100, gapDays: 1 }, day, 31);
  expect([98, 99, 100, 101].map(on)).toEqual([11, 16, 31, 0]);
});
