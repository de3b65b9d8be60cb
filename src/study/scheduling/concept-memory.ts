/** Estimates how long a learner will remember a concept, which is what its level is based on. */

/**
 * Those of a concept's cards that its memory is measured by: the cards of main steps, or all if it has only optional ones.
 * They do not depend on what the learner has begun, because beginning an optional card would then shorten the memory.
 */
export function measuredCards<Card extends { readonly isDeeper?: true }>(cards: readonly Card[]): readonly Card[] {
  const main = cards.filter(({ isDeeper }) => !isDeeper);
  return main.length > 0 ? main : cards;
}

/**
 * The geometric mean of the begun cards' stabilities, so that one well-known card can't make up for the others. It's
 * shifted by a day, so that a new card can count as zero and learning one more never lowers it. Only the best four in five
 * of the concept's `cards` count, so neither a stubborn card nor a few that a release adds set the learner back.
 */
export function memoryDays(stabilities: readonly number[], cards: number): number {
  const count = Math.ceil((cards * 4) / 5);
  const longest = stabilities.toSorted((one, other) => other - one).slice(0, count);
  return Math.expm1(longest.reduce((sum, each) => sum + Math.log1p(each), 0) / count);
}
