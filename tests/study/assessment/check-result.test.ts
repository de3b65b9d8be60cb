import { expect, test } from 'vitest';
import { checkOutcome, checkResult } from '#study/assessment/check-result.ts';

test.each([
  [8, 10, true],
  [7, 10, false],
  [1, 1, false],
  [0, 0, false],
])('%i right answers of %i pass: %s, even if both misses share their objective', (right, of, passed) => {
  const answers = Array.from({ length: of }, (_, index) => ({ objective: `${index >> 1}`, isRight: index < right }));
  expect(checkResult(answers)).toEqual({ right, of, passed });
});

const right = { isRight: true, confidence: 'sure', isIntroduced: true, isDue: true } as const;

test('a wrong answer grades its card Again, whether the card is introduced or due, and however sure the learner was', () => {
  for (const confidence of ['guess', 'think', 'sure'] as const) {
    expect(checkOutcome({ isRight: false, confidence, isIntroduced: true, isDue: true })).toBe('again');
    expect(checkOutcome({ isRight: false, confidence, isIntroduced: false, isDue: false })).toBe('again');
  }
});

test('a right answer grades its card Good if the card is introduced and due', () => {
  expect(checkOutcome(right)).toBe('good');
  expect(checkOutcome({ ...right, confidence: 'think' })).toBe('good');
});

test('a right answer does not grade the card if it was a guess, or if the card is new or not due', () => {
  expect(checkOutcome({ ...right, confidence: 'guess' })).toBeNull();
  expect(checkOutcome({ ...right, isDue: false })).toBeNull();
  expect(checkOutcome({ ...right, isIntroduced: false })).toBeNull();
});
