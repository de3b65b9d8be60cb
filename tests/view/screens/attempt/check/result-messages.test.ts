import { expect, test } from 'vitest';
import type { Confidence } from '#study/assessment/response.ts';
import { describeCheckResult } from '#view/screens/attempt/check/result-messages.ts';

const wrongAnswer = (confidence: Confidence = 'sure') => ({ confidence, isRight: false });
const correctAnswer = (confidence: Confidence = 'sure') => ({ confidence, isRight: true });

test('a perfect check is praised, whether or not the learner was sure', () => {
  expect(describeCheckResult([correctAnswer(), correctAnswer()], true)).toMatch(/sure of every answer/);
  expect(describeCheckResult([correctAnswer(), correctAnswer('guess')], true)).toMatch(
    /^Well done! .* even the one you weren’t sure of\.$/,
  );
});

test('a failed check says how many more correct answers it needed, and how many mistakes the learner was sure of', () => {
  // The pass mark is 8, and one answer is correct.
  expect(describeCheckResult([wrongAnswer('guess'), correctAnswer()], false)).toBe('You needed 7 more to pass.');
  expect(describeCheckResult([wrongAnswer(), wrongAnswer(), wrongAnswer('guess'), correctAnswer()], false)).toMatch(
    / You were sure of 2 wrong answers\.$/,
  );
});

test('a pass says that reviews will bring back the misses, without criticising the learner', () => {
  expect(describeCheckResult([wrongAnswer(), correctAnswer()], true)).toMatch(/^Well done.*reviews will bring back/);
});

test('if an earlier release failed an attempt despite a high score, the result says why', () => {
  expect(describeCheckResult([wrongAnswer(), ...Array.from({ length: 9 }, () => correctAnswer())], false)).toContain(
    'for each objective',
  );
});
