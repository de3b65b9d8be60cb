/**
 * A sweep is a test that tries every case, or thousands of seeds. Only a seeded sample runs unless `WHOLE_SWEEPS=1` is
 * set.
 */
import { createRandom, shuffle } from '#base/random.ts';

const isFullSweep = (): boolean => process.env['WHOLE_SWEEPS'] === '1';

/** Chooses the size of a sweep, such as its number of seeds, depending on whether it's a sample or a full sweep. */
export const chooseSweepSize = <Size>(sampleSize: Size, fullSize: Size): Size =>
  isFullSweep() ? fullSize : sampleSize;

/**
 * Returns all `cases` in a full sweep. Otherwise returns `size` of them in their original order, chosen by the seed.
 */
export function sampleCases<Case>(cases: readonly Case[], size: number, seed = 1): readonly Case[] {
  return isFullSweep() ? cases : drawSample(cases, size, seed);
}

/**
 * Samples the cases of an `x.proof.test.ts`, which are expensive and rarely break. The long suite passes Vitest
 * `--mode sample`, and then reruns `size` of the cheap ones. Any other run has them all.
 */
export function sampleUntilRelease<Case>(
  cases: readonly Case[],
  size: number,
  isCheap: (testCase: Case) => boolean = () => true,
): readonly Case[] {
  if (isFullSweep() || process.env['SAMPLED_PROOFS'] !== '1') return cases;
  const cheapCases = cases.filter(isCheap);
  if (cheapCases.length === 0) throw new Error('No case is cheap enough, so the sample would test nothing.');
  return drawSample(cheapCases, size, 1);
}

function drawSample<Case>(cases: readonly Case[], size: number, seed: number): readonly Case[] {
  const chosenIndexes = new Set(shuffle([...cases.keys()], createRandom(seed)).slice(0, size));
  return cases.filter((_, index) => chosenIndexes.has(index));
}
