import { expect, test } from 'vitest';
import { adjustRetention, computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';

/** Returns the forgetting ratio of a learner with `real` misses, where the model expected `expected`. */
const computeRatio = (real: number, expected: number) => computeForgettingRatio([{ misses: { real, expected } }]);

test('a learner who forgets as expected needs no correction', () => {
  expect(adjustRetention(0.9, computeRatio(10, 10))).toBe(0.9);
});

test('the corrected retention stays within what a backup may contain', () => {
  expect(adjustRetention(0.97, computeRatio(500, 50))).toBe(0.99);
  expect(adjustRetention(0.8, computeRatio(0, 50))).toBe(0.75);
});
