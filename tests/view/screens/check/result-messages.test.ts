import { expect, test } from 'vitest';
import type { Confidence } from '#study/assessment/response.ts';
import { describeCheckResult } from '#view/screens/check/result-messages.ts';

const miss = (confidence: Confidence = 'sure') => ({ confidence, isRight: false });
const hit = (confidence: Confidence = 'sure') => ({ confidence, isRight: true });

test('a perfect check is praised, whether or not the learner was sure', () => {
  expect(describeCheckResult([hit(), hit()], true)).toMatch(/^Well done! You were sure of every answer/);
  expect(describeCheckResult([hit(), hit('guess')], true)).toMatch(
    /^Well done! .* even the one you weren’t sure of\.$/,
  );
});

test('a failed check says how many right answers it lacks, and how many mistakes the learner was sure of', () => {
  expect(describeCheckResult([miss('guess'), hit()], false)).toBe('You needed 7 more to pass.');
  expect(describeCheckResult([miss(), miss(), miss('guess'), hit()], false)).toMatch(
    / You were sure of 2 wrong answers\.$/,
  );
});

test('a pass says what comes back, without a reproach', () => {
  expect(describeCheckResult([miss(), hit()], true)).toBe(
    'Well done, you passed! Your reviews will bring back what you missed.',
  );
});

test('if an earlier release has failed a high score, the result says why', () => {
  expect(describeCheckResult([miss(), ...Array.from({ length: 9 }, () => hit())], false)).toContain(
    'for each objective',
  );
});
