import { expect, test } from 'vitest';
import { gradeCoveredPoints } from '#study/assessment/own-words-grade.ts';

test.each([
  [3, 3, 'good'],
  [2, 3, 'hard'],
  [2, 4, 'hard'],
  [1, 3, 'again'],
  [0, 2, 'again'],
])('covering %d of %d points grades a card “%s”', (coveredCount, pointCount, grade) =>
  expect(gradeCoveredPoints(coveredCount, pointCount)).toBe(grade),
);
