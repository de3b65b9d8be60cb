/** Samples a journey that has many cases. The long suite runs one case of each kind, and the release suite the rest. */
import type { TestDetails } from '@playwright/test';
import { chooseSweepSize } from '#tests/support/sweep.ts';

/** Pairs each case with its test details, which tag the cases outside the sample. */
export function tagWalkCases<Case>(
  cases: readonly Case[],
  getKinds: (testCase: Case) => readonly string[],
): readonly (readonly [Case, TestDetails])[] {
  if (cases.length === 0) throw new Error('The walk has no cases.');
  const sample = chooseSweepSize(pickCoveringSample(cases, getKinds), cases);
  return cases.map((testCase) => [testCase, sample.includes(testCase) ? {} : { tag: '@unsampled' }]);
}

/**
 * Picks a sample that covers every kind, by greedily taking the case that covers the most kinds that are still missing.
 */
export function pickCoveringSample<Case>(
  cases: readonly Case[],
  getKinds: (testCase: Case) => readonly string[],
): readonly Case[] {
  const missingKinds = new Set(cases.flatMap(getKinds));
  const countNewKinds = (testCase: Case): number =>
    new Set(getKinds(testCase).filter((kind) => missingKinds.has(kind))).size;
  const sample: Case[] = [];
  while (missingKinds.size > 0) {
    const bestCase = cases.reduce((a, b) => (countNewKinds(b) > countNewKinds(a) ? b : a));
    sample.push(bestCase);
    for (const kind of getKinds(bestCase)) missingKinds.delete(kind);
  }
  return sample;
}
