import { expect, test } from 'vitest';
import { type Calibration, computeCalibration } from '#study/assessment/calibration.ts';
import type { Confidence } from '#study/assessment/response.ts';

function check(confidence: Confidence, right: number, of: number): Calibration {
  const none = { right: 0, of: 0 };
  const all = computeCalibration({ guess: none, think: none, sure: none, [confidence]: { right, of } });
  const found = all.find((one) => one.confidence === confidence);
  if (!found) throw new Error('every confidence has its calibration');
  return found;
}

test('each level of confidence has its share of right answers, and the least confident comes first', () => {
  const all = computeCalibration({ guess: { right: 1, of: 4 }, think: { right: 3, of: 6 }, sure: { right: 9, of: 9 } });
  expect(all.map(({ confidence, share }) => [confidence, share])).toEqual([
    ['guess', 0.25],
    ['think', 0.5],
    ['sure', 1],
  ]);
});

test('a level of confidence without answers has no share', () => {
  expect(check('sure', 0, 0)).toEqual({ confidence: 'sure', right: 0, of: 0, share: null, verdict: 'too-few-answers' });
});

test('with fewer than five answers there is no verdict, whatever they were', () => {
  expect(check('sure', 0, 4).verdict).toBe('too-few-answers');
  expect(check('sure', 0, 5).verdict).toBe('too-confident');
});

test('being sure and wrong once in five answers proves little, but eight times in twenty means too confident', () => {
  expect(check('sure', 4, 5).verdict).toBe('as-expected');
  expect(check('sure', 12, 20).verdict).toBe('too-confident');
});

test('a learner who was sure and nearly always right is as confident as expected', () => {
  expect(check('sure', 19, 20).verdict).toBe('as-expected');
  expect(check('sure', 20, 20).verdict).toBe('as-expected');
});

test('"think so" is too modest if it is always right, and too confident if it is mostly wrong', () => {
  expect(check('think', 30, 30).verdict).toBe('too-modest');
  expect(check('think', 21, 30).verdict).toBe('as-expected');
  expect(check('think', 8, 30).verdict).toBe('too-confident');
});

test('guesses are too modest if they are mostly right, and as expected if they are right by chance', () => {
  expect(check('guess', 9, 10).verdict).toBe('too-modest');
  expect(check('guess', 3, 10).verdict).toBe('as-expected');
  expect(check('guess', 0, 10).verdict).toBe('as-expected');
});
