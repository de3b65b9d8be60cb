/**
 * Samples questions that offer a pair of options plus "already safe", balanced so that the options don't give the
 * answer away.
 */
import type { Random } from '#base/random.ts';
import { pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';

export interface PairedCase {
  /** The IDs of the two options, always in the same order. */
  readonly pair: readonly [string, string];
  /** The ID of the correct option, or `null` if the design is already safe. */
  readonly right: string | null;
}

/**
 * The share of drills that are drawn only from balanced pairs, in which either option can be correct. Options that are
 * tempting but never correct, or always correct, only appear in the other drills.
 */
const BALANCED_PAIR_SHARE = 0.8;

/**
 * Returns a family's `draw` function, which picks one of the level's cases. "Already safe" is correct in a third of the
 * drills. Most drills offer a pair in which either option can be correct, depending on the configuration, and each is
 * then correct equally often.
 */
export function createBalancedSampler<Case extends PairedCase>(listCases: (level: DrillLevel) => readonly Case[]) {
  // Caches the result of `groupByPairAndAnswer` for each level.
  const pairsByLevel = new Map<DrillLevel, readonly (readonly (readonly Case[])[])[]>();
  return (random: Random, level: DrillLevel): Case => {
    const pairs = pairsByLevel.get(level) ?? groupByPairAndAnswer(listCases(level));
    pairsByLevel.set(level, pairs);
    // The correct answer: the first option (0), the second option (1) or "already safe" (2).
    const answerIndex = pickRandom(random, [0, 1, 2]);
    const balancedPairs = pairs.filter(
      ([firstOptionCases, secondOptionCases]) => firstOptionCases?.length && secondOptionCases?.length,
    );
    const selectCases = (pairList: typeof pairs) =>
      pairList.map((pair) => pair[answerIndex] ?? []).filter(({ length }) => length > 0);
    // Pick a pair first and then one of its cases, so that pairs with many cases aren't favoured.
    return pickRandom(random, pickRandom(random, selectCases(random() < BALANCED_PAIR_SHARE ? balancedPairs : pairs)));
  };
}

/**
 * Returns three lists of cases for each pair: those where the first option, the second option or "already safe" is
 * correct.
 */
function groupByPairAndAnswer<Case extends PairedCase>(cases: readonly Case[]): Case[][][] {
  const pairs = new Map<string, Case[][]>();
  for (const pairedCase of cases) {
    const casesByAnswer = pairs.get(pairedCase.pair.join()) ?? [[], [], []];
    pairs.set(pairedCase.pair.join(), casesByAnswer);
    casesByAnswer[pairedCase.right === null ? 2 : pairedCase.pair.indexOf(pairedCase.right)]?.push(pairedCase);
  }
  return [...pairs.values()];
}

export const listUnorderedPairs = <Value>(values: readonly Value[]): readonly (readonly [Value, Value])[] =>
  values.flatMap((first, index) => values.slice(index + 1).map((second) => [first, second] as const));
