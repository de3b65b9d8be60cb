import { expect, test } from 'vitest';
import { buildRecallCurve } from '#study/scheduling/recall-curve.ts';

const goodGrade = (day: number, stability: number) => ({ day, grade: 'good', stability }) as const;

test('there’s no curve before the first grade, even if a wrong clock has dated a grade in the future', () => {
  // The first argument has one list of grades for each card, and the second is today's study day.
  expect(buildRecallCurve([], 5)).toBeNull();
  expect(buildRecallCurve([[goodGrade(9, 2)]], 5)).toBeNull();
});

test('recall falls to 0.9 after as many days as the memory’s stability, and a review restores it', () => {
  const curve = buildRecallCurve([[goodGrade(0, 2), goodGrade(2, 10)]], 5);
  expect(curve?.past.filter(({ day }) => day === 2).map(({ recall }) => recall)).toEqual([expect.closeTo(0.9), 1]);
  // The forecast ends on day 12 because that's today (5) plus its minimum length of a week. Day 12 is also the last
  // review (2) plus its stability (10), which is why recall is 0.9 there.
  expect(curve?.last).toEqual({ day: 12, recall: expect.closeTo(0.9) });
  // The past and the forecast meet at today's point.
  expect([curve?.past.at(-1), curve?.ahead[0]]).toEqual([curve?.now, curve?.now]);
});

test('a card is included in the curve from its first grade onwards', () => {
  expect(buildRecallCurve([[goodGrade(0, 2)], [goodGrade(2, 2)]], 2)?.reviews).toEqual([
    { day: 0, recall: 1 },
    // The mean of 0.9 for the first card and 1 for the second.
    { day: 2, recall: expect.closeTo(0.95) },
  ]);
});
