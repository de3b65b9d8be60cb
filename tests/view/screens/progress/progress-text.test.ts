import { expect, test } from 'vitest';
import { computeCalibration } from '#study/assessment/calibration.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { formatAccuracy, describeCalibration } from '#view/screens/progress/progress-text.ts';

const noAnswers = { right: 0, of: 0 };
/** Returns the calibration for one confidence level, for a learner who has only answered at that level. */
const buildCalibration = (confidence: Confidence, correctCount: number, answerCount: number) => {
  const calibration = computeCalibration({
    guess: noAnswers,
    think: noAnswers,
    sure: noAnswers,
    [confidence]: { right: correctCount, of: answerCount },
  }).find((entry) => entry.confidence === confidence);
  if (!calibration) throw new Error('every confidence is judged');
  return calibration;
};

test('a few answers are counted, but no conclusion is drawn from them', () => {
  expect(formatAccuracy(buildCalibration('sure', 1, 4))).toBe('1 of 4 right');
  expect(describeCalibration(buildCalibration('sure', 1, 4))).toBe('Not enough answers to tell yet.');
});

test('without any answers there is no verdict', () => {
  expect(formatAccuracy(buildCalibration('guess', 0, 0))).toBe('no answer yet');
  expect(describeCalibration(buildCalibration('guess', 0, 0))).toBe('');
});

test('with more answers there’s a percentage, and a note on how reliable it is', () => {
  expect(formatAccuracy(buildCalibration('think', 6, 9))).toBe('6 of 9 right, 67 %');
  expect(describeCalibration(buildCalibration('think', 6, 9))).toMatch(/based on only 9 answers/);
  expect(describeCalibration(buildCalibration('think', 28, 40))).not.toMatch(/based on only/);
});

test('the verdict distinguishes overconfident learners from underconfident ones', () => {
  expect(describeCalibration(buildCalibration('sure', 10, 20))).toMatch(/nine times out of ten/);
  expect(describeCalibration(buildCalibration('think', 2, 20))).toMatch(/mark it as a guess/);
  expect(describeCalibration(buildCalibration('guess', 19, 20))).toMatch(/know more than you think/);
  expect(describeCalibration(buildCalibration('think', 60, 60))).toMatch(/afford to be sure/);
});
