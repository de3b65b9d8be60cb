import { expect, test } from 'vitest';
import { computeCalibration } from '#study/assessment/calibration.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { formatAccuracy, describeCalibration } from '#view/screens/progress/progress-text.ts';

const none = { right: 0, of: 0 };
const judged = (confidence: Confidence, right: number, of: number) => {
  const found = computeCalibration({ guess: none, think: none, sure: none, [confidence]: { right, of } }).find(
    (each) => each.confidence === confidence,
  );
  if (!found) throw new Error('every confidence is judged');
  return found;
};

test('a few answers are counted, but no conclusion is drawn from them', () => {
  expect(formatAccuracy(judged('sure', 1, 4))).toBe('1 of 4 right');
  expect(describeCalibration(judged('sure', 1, 4))).toBe('Not enough answers to tell yet.');
});

test('without any answers there is no verdict', () => {
  expect(formatAccuracy(judged('guess', 0, 0))).toBe('no answer yet');
  expect(describeCalibration(judged('guess', 0, 0))).toBe('');
});

test('with more answers there is a share, and a hint how reliable it is', () => {
  expect(formatAccuracy(judged('think', 6, 9))).toBe('6 of 9 right, 67 %');
  expect(describeCalibration(judged('think', 6, 9))).toMatch(/based on only 9 answers/);
  expect(describeCalibration(judged('think', 28, 40))).not.toMatch(/based on only/);
});

test('the verdict distinguishes learners who are too sure from those who are too modest', () => {
  expect(describeCalibration(judged('sure', 10, 20))).toMatch(/nine times out of ten/);
  expect(describeCalibration(judged('think', 2, 20))).toMatch(/mark it as a guess/);
  expect(describeCalibration(judged('guess', 19, 20))).toMatch(/know more than you think/);
  expect(describeCalibration(judged('think', 60, 60))).toMatch(/afford to be sure/);
});
