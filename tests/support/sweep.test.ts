import { expect, test, vi } from 'vitest';
import { sampleCases, chooseSweepSize, sampleUntilRelease } from './sweep.ts';

const cases = Array.from({ length: 1000 }, (_, index) => index);

test('a sample is spread across all cases, keeps their order, and depends only on its seed', () => {
  vi.stubEnv('WHOLE_SWEEPS', '');
  const sample = sampleCases(cases, 50);
  expect(new Set(sample).size).toBe(50);
  expect(new Set(sample.map((index) => Math.floor(index / 250))).size).toBe(4);
  expect(sample).toEqual(sample.toSorted((a, b) => a - b));
  expect(sampleCases(cases, 50)).toEqual(sample);
  expect(sampleCases(cases, 50, 2)).not.toEqual(sample);
  expect(sampleCases([1, 2], 50)).toEqual([1, 2]);
  expect(chooseSweepSize(8, 500)).toBe(8);
});

test('WHOLE_SWEEPS=1 selects every case', () => {
  vi.stubEnv('WHOLE_SWEEPS', '1');
  vi.stubEnv('SAMPLED_PROOFS', '1');
  expect(sampleCases(cases, 50)).toEqual(cases);
  expect(chooseSweepSize(8, 500)).toBe(500);
  expect(sampleUntilRelease(cases, 2)).toEqual(cases);
});

test('the long suite reruns a few cheap proofs, and the release suite reruns all of them', () => {
  vi.stubEnv('WHOLE_SWEEPS', '');
  vi.stubEnv('SAMPLED_PROOFS', '1');
  const isCheap = (index: number) => index < 3;
  expect(sampleUntilRelease(cases, 2, isCheap).map(isCheap)).toEqual([true, true]);
  expect(() => sampleUntilRelease(cases, 2, () => false)).toThrow('would test nothing');
  vi.stubEnv('SAMPLED_PROOFS', '');
  expect(sampleUntilRelease(cases, 2, isCheap)).toEqual(cases);
});
