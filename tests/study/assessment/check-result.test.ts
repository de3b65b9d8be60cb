import { expect, test } from 'vitest';
import { getGradeForCheckAnswer, computeCheckResult } from '#study/assessment/check-result.ts';

test.each([
  [8, 10, true],
  [7, 10, false],
  [1, 1, false],
  [0, 0, false],
])('%i right answers of %i pass: %s, even if both misses share their objective', (right, of, passed) => {
  const answers = Array.from({ length: of }, (_, index) => ({ objective: `${index >> 1}`, isRight: index < right }));
  expect(computeCheckResult(answers)).toEqual({ right, of, passed });
});

const right = { isRight: true, confidence: 'sure', isIntroduced: true, isDue: true } as const;

test('a wrong answer grades its card Again, whether the card is introduced or due, and however sure the learner was', () => {
  for (const confidence of ['guess', 'think', 'sure'] as const) {
    expect(getGradeForCheckAnswer({ isRight: false, confidence, isIntroduced: true, isDue: true })).toBe('again');
    expect(getGradeForCheckAnswer({ isRight: false, confidence, isIntroduced: false, isDue: false })).toBe('again');
  }
});

test('a right answer grades its card Good if the card is introduced and due', () => {
  expect(getGradeForCheckAnswer(right)).toBe('good');
  expect(getGradeForCheckAnswer({ ...right, confidence: 'think' })).toBe('good');
});

test('a right answer does not grade the card if it was a guess, or if the card is new or not due', () => {
  expect(getGradeForCheckAnswer({ ...right, confidence: 'guess' })).toBeNull();
  expect(getGradeForCheckAnswer({ ...right, isDue: false })).toBeNull();
  expect(getGradeForCheckAnswer({ ...right, isIntroduced: false })).toBeNull();
});
