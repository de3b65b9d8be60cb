import { expect, test } from 'vitest';
import { buildRecallCurve } from '#study/scheduling/recall-curve.ts';

const goodGrade = (day: number, stability: number) => ({ day, grade: 'good', stability }) as const;

test('there’s no curve before the first grade, even if a wrong clock has dated a grade in the future', () => {
  expect(buildRecallCurve([], 5)).toBeNull();
  expect(buildRecallCurve([[goodGrade(9, 2)]], 5)).toBeNull();
});

test('recall falls to 0.9 after as many days as the memory’s stability, and a review restores it', () => {
  const curve = buildRecallCurve([[goodGrade(0, 2), goodGrade(2, 10)]], 5);
  expect(curve?.past.filter(({ day }) => day === 2).map(({ recall }) => recall)).toEqual([expect.closeTo(0.9), 1]);
  expect(curve?.last).toEqual({ day: 12, recall: expect.closeTo(0.9) });
  expect([curve?.past.at(-1), curve?.ahead[0]]).toEqual([curve?.now, curve?.now]);
});

test('a card is included in the curve from its first grade onwards', () => {
  expect(buildRecallCurve([[goodGrade(0, 2)], [goodGrade(2, 2)]], 2)?.reviews).toEqual([
    { day: 0, recall: 1 },
    { day: 2, recall: expect.closeTo(0.95) },
  ]);
});
