import { expect, test } from 'vitest';
import { describeReviewScore } from '#view/screens/review/review-end.tsx';

test('the score says how many cards the learner knew', () => {
  expect(describeReviewScore(['good', 'hard', 'again'])).toBe('You remembered 2 of 3');
  expect([1, 2, 200].map((count) => describeReviewScore(Array(count).fill('good')))).toEqual([
    'You remembered it',
    'You remembered both',
    'You remembered all 200',
  ]);
  expect(describeReviewScore(['again'])).toBe('You practised 1 card');
});
