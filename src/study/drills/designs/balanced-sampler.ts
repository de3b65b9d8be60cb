/** Draws questions with two proposals and the good news as their options, so that the options give nothing away. */
import type { Random } from '#base/random.ts';
import { pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';

export interface PairedCase {
  /** The ids of the two options, always in the same order. */
  readonly pair: readonly [string, string];
  /** The id of the right option, or `null` if the good news is right. */
  readonly right: string | null;
}

/** Some proposals are tempting and never right, or always right. They only appear in the rest of the drills. */
const OPEN_PAIRS_SHARE = 0.8;

/**
 * The good news is right in a third of the drills. Most drills offer a pair of which either one can be right, depending
 * on the set-up, and then each is right equally often. The cases of a level are listed when it is first drawn.
 */
export function createBalancedSampler<Case extends PairedCase>(casesAt: (level: DrillLevel) => readonly Case[]) {
  const pairsByLevel = new Map<DrillLevel, readonly (readonly (readonly Case[])[])[]>();
  return (random: Random, level: DrillLevel): Case => {
    const pairs = pairsByLevel.get(level) ?? byPairAndAnswer(casesAt(level));
    pairsByLevel.set(level, pairs);
    const answer = pickRandom(random, [0, 1, 2]);
    const open = pairs.filter(([first, second]) => first?.length && second?.length);
    const casesIn = (some: typeof pairs) => some.map((pair) => pair[answer] ?? []).filter(({ length }) => length > 0);
    return pickRandom(random, pickRandom(random, casesIn(random() < OPEN_PAIRS_SHARE ? open : pairs)));
  };
}

/** For each pair, the cases in which its first option, its second option and the good news are right. */
function byPairAndAnswer<Case extends PairedCase>(cases: readonly Case[]): Case[][][] {
  const pairs = new Map<string, Case[][]>();
  for (const one of cases) {
    const answers = pairs.get(one.pair.join()) ?? [[], [], []];
    pairs.set(one.pair.join(), answers);
    answers[one.right === null ? 2 : one.pair.indexOf(one.right)]?.push(one);
  }
  return [...pairs.values()];
}

export const listUnorderedPairs = <Value>(values: readonly Value[]): readonly (readonly [Value, Value])[] =>
  values.flatMap((first, at) => values.slice(at + 1).map((second) => [first, second] as const));
