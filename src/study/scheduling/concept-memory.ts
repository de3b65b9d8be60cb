/**
 * Those of a concept's cards that its memory is measured by: the cards of main steps, or all if it has only optional ones.
 * They do not depend on what the learner has begun, because beginning an optional card would then shorten the memory.
 */
export function selectMeasuredCards<Card extends { readonly isDeeper?: true }>(
  cards: readonly Card[],
): readonly Card[] {
  const main = cards.filter(({ isDeeper }) => !isDeeper);
  return main.length > 0 ? main : cards;
}
