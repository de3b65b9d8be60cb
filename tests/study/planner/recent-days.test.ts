import { expect, test } from 'vitest';
import { getRecentActivity } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';

const TODAY = 20_500;
const buildDayRow = (day: number, graded = 1): DayRow => ({
  day,
  graded,
  sectionsRead: 0,
  checksFinished: 0,
  puzzlesSolved: 0,
  questions: 0,
  hasOtherAnswers: false,
  reviewMs: 0,
});
const getActivity = (...rows: readonly DayRow[]) => getRecentActivity(rows, TODAY);

test('recent activity starts on the first day of study', () => {
  expect(getActivity()).toEqual([false]);
  expect(getActivity(buildDayRow(TODAY - 2), buildDayRow(TODAY - 3, 0))).toEqual([true, false, false]);
});

test('recent activity covers at most seven days', () => {
  expect(getActivity(buildDayRow(TODAY - 100), buildDayRow(TODAY - 6), buildDayRow(TODAY))).toEqual([
    true,
    false,
    false,
    false,
    false,
    false,
    true,
  ]);
});

test('a future day, logged while the clock was wrong, isn’t shown', () => {
  expect(getActivity(buildDayRow(TODAY + 5))).toEqual([false]);
});
