/**
 * A walk goes through all cases of something in a browser, such as all steps or all outages. A submission runs a fixed
 * sample that has one case of each kind, and the step "whole walks" of a release runs all cases.
 */
import type { TestDetails } from '@playwright/test';
import { chooseSweepSize } from '#tests/support/sweep.ts';

/** Each case with the details for its test, whose tags say in which runs it takes part. */
export function tagWalkCases<Case>(
  cases: readonly Case[],
  kindsOf: (each: Case) => readonly string[],
): readonly (readonly [Case, TestDetails])[] {
  if (cases.length === 0) throw new Error('The walk has no cases.');
  const sample = chooseSweepSize(pickCoveringSample(cases, kindsOf), cases);
  return cases.map((each) => [each, { tag: sample.includes(each) ? '@walk' : ['@walk', '@release'] }]);
}

/** Takes the case with the most kinds that are still missing, until none is. */
export function pickCoveringSample<Case>(
  cases: readonly Case[],
  kindsOf: (each: Case) => readonly string[],
): readonly Case[] {
  const missing = new Set(cases.flatMap(kindsOf));
  const gainOf = (each: Case): number => new Set(kindsOf(each).filter((kind) => missing.has(kind))).size;
  const sample: Case[] = [];
  while (missing.size > 0) {
    const best = cases.reduce((one, other) => (gainOf(other) > gainOf(one) ? other : one));
    sample.push(best);
    for (const kind of kindsOf(best)) missing.delete(kind);
  }
  return sample;
}

/** The optional keys of a piece of content switch on parts of its page, so they count as its kinds. */
export const listContentKeys = (content: object): readonly string[] => Object.keys(content);
