/**
 * Selects the cards that a concept's memory is measured by: its main cards, or all of its cards if they're all
 * optional. The selection doesn't depend on which cards the learner has started, because starting an optional card
 * would then lower the measurement. A card with `isOutsideMastery` is never selected.
 */
export function selectMeasuredCards<
  Card extends { readonly isDeeper?: true; readonly isOutsideMastery?: true | undefined },
>(cards: readonly Card[]): readonly Card[] {
  const candidates = cards.filter(({ isOutsideMastery }) => !isOutsideMastery);
  const mainCards = candidates.filter(({ isDeeper }) => !isDeeper);
  return mainCards.length > 0 ? mainCards : candidates;
}
