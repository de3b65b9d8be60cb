/** A sweep tries every case or thousands of seeds. It runs as a seeded sample, unless `WHOLE_SWEEPS=1` is set. */
import { createRandom, shuffle } from '#base/random.ts';

const isWhole = (): boolean => process.env['WHOLE_SWEEPS'] === '1';

/** Chooses how far a sweep goes, for example its number of seeds. */
export const chooseSweepSize = <Extent>(sample: Extent, whole: Extent): Extent => (isWhole() ? whole : sample);

/** All `cases` in a whole sweep. Otherwise `size` of them, in their order, and always the same ones for one seed. */
export function sampleCases<Case>(cases: readonly Case[], size: number, seed = 1): readonly Case[] {
  return isWhole() ? cases : drawn(cases, size, seed);
}

/**
 * For proofs that cost much and seldom break. A submission repeats `size` of the cheap ones, and the project `release`,
 * which runs every file that calls this function once more, repeats them all. So does a whole sweep.
 */
export function sampleUntilRelease<Case>(
  cases: readonly Case[],
  size: number,
  isCheap: (each: Case) => boolean = () => true,
): readonly Case[] {
  if (isWhole() || process.env['ALL_PROOFS'] === '1') return cases;
  const cheap = cases.filter(isCheap);
  if (cheap.length === 0) throw new Error('No case is cheap enough, so the sample would test nothing.');
  return drawn(cheap, size, 1);
}

function drawn<Case>(cases: readonly Case[], size: number, seed: number): readonly Case[] {
  const chosen = new Set(shuffle([...cases.keys()], createRandom(seed)).slice(0, size));
  return cases.filter((_, index) => chosen.has(index));
}
