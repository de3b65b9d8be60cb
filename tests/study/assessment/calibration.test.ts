import { expect, test } from 'vitest';
import { type Calibration, computeCalibration } from '#study/assessment/calibration.ts';
import type { Confidence } from '#study/assessment/response.ts';

/** Returns the calibration of a single confidence level that has these answer counts. */
function computeForLevel(confidence: Confidence, correctCount: number, answerCount: number): Calibration {
  const noAnswers = { right: 0, of: 0 };
  const calibrations = computeCalibration({
    guess: noAnswers,
    think: noAnswers,
    sure: noAnswers,
    [confidence]: { right: correctCount, of: answerCount },
  });
  const calibration = calibrations.find((candidate) => candidate.confidence === confidence);
  if (!calibration) throw new Error('every confidence has its calibration');
  return calibration;
}

test('each confidence level reports its share of correct answers, from least to most confident', () => {
  const calibrations = computeCalibration({
    guess: { right: 1, of: 4 },
    think: { right: 3, of: 6 },
    sure: { right: 9, of: 9 },
  });
  expect(calibrations.map(({ confidence, share }) => [confidence, share])).toEqual([
    ['guess', 0.25],
    ['think', 0.5],
    ['sure', 1],
  ]);
});

test('a confidence level with no answers has a null share', () => {
  expect(computeForLevel('sure', 0, 0)).toEqual({
    confidence: 'sure',
    right: 0,
    of: 0,
    share: null,
    verdict: 'too-few-answers',
  });
});

test('there’s no verdict with fewer than five answers, even if they were all wrong', () => {
  expect(computeForLevel('sure', 0, 4).verdict).toBe('too-few-answers');
  expect(computeForLevel('sure', 0, 5).verdict).toBe('too-confident');
});

test('being sure but wrong once in five answers proves little, but eight times in twenty is overconfident', () => {
  expect(computeForLevel('sure', 4, 5).verdict).toBe('as-expected');
  expect(computeForLevel('sure', 12, 20).verdict).toBe('too-confident');
});

test('a learner who was sure and nearly always correct is well calibrated', () => {
  expect(computeForLevel('sure', 19, 20).verdict).toBe('as-expected');
  expect(computeForLevel('sure', 20, 20).verdict).toBe('as-expected');
});

test('"think so" is too modest if it’s always correct, and too confident if it’s mostly wrong', () => {
  expect(computeForLevel('think', 30, 30).verdict).toBe('too-modest');
  expect(computeForLevel('think', 21, 30).verdict).toBe('as-expected');
  expect(computeForLevel('think', 8, 30).verdict).toBe('too-confident');
});

test('guesses are too modest if they’re mostly correct, and well calibrated if they do no better than chance', () => {
  expect(computeForLevel('guess', 9, 10).verdict).toBe('too-modest');
  expect(computeForLevel('guess', 3, 10).verdict).toBe('as-expected');
  expect(computeForLevel('guess', 0, 10).verdict).toBe('as-expected');
});
