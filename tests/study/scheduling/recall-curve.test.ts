import { expect, test } from 'vitest';
import { buildRecallCurve } from '#study/scheduling/recall-curve.ts';

const good = (day: number, stability: number) => ({ day, grade: 'good', stability }) as const;

test('there is no curve before the first grade, even if a wrong clock has put one in the future', () => {
  expect(buildRecallCurve([], 5)).toBeNull();
  expect(buildRecallCurve([[good(9, 2)]], 5)).toBeNull();
});

test('recall falls to 0.9 in the time that the memory lasts, and a review restores it', () => {
  const curve = buildRecallCurve([[good(0, 2), good(2, 10)]], 5);
  expect(curve?.past.filter(({ day }) => day === 2).map(({ recall }) => recall)).toEqual([expect.closeTo(0.9), 1]);
  expect(curve?.last).toEqual({ day: 12, recall: expect.closeTo(0.9) });
  expect([curve?.past.at(-1), curve?.ahead[0]]).toEqual([curve?.now, curve?.now]);
});

test('a card counts from its first grade on', () => {
  expect(buildRecallCurve([[good(0, 2)], [good(2, 2)]], 2)?.reviews).toEqual([
    { day: 0, recall: 1 },
    { day: 2, recall: expect.closeTo(0.95) },
  ]);
});
