import { expect, test } from 'vitest';
import { adjustRetention, computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';

const ratio = (real: number, expected: number) => computeForgettingRatio([{ misses: { real, expected } }]);

test('a learner who forgets as expected needs no correction', () => {
  expect(adjustRetention(0.9, ratio(10, 10))).toBe(0.9);
});

test('the corrected retention stays within what a backup may contain', () => {
  expect(adjustRetention(0.97, ratio(500, 50))).toBe(0.99);
  expect(adjustRetention(0.8, ratio(0, 50))).toBe(0.75);
});
