import { expect, test } from 'vitest';
import { getRecentActivity } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';

const TODAY = 20_500;
const row = (day: number, graded = 1): DayRow => ({
  day,
  graded,
  introduced: 0,
  sectionsRead: 0,
  checksFinished: 0,
  puzzlesSolved: 0,
  questions: 0,
  hasOtherAnswers: false,
  reviewMs: 0,
});
const days = (...rows: readonly DayRow[]) => getRecentActivity(rows, TODAY);

test('the row begins with the first day of study', () => {
  expect(days()).toEqual([false]);
  expect(days(row(TODAY - 2), row(TODAY - 3, 0))).toEqual([true, false, false]);
});

test('the row shows at most seven days', () => {
  expect(days(row(TODAY - 100), row(TODAY - 6), row(TODAY))).toEqual([true, false, false, false, false, false, true]);
});

test('a day that is still to come, because a clock was wrong, is not shown', () => {
  expect(days(row(TODAY + 5))).toEqual([false]);
});
