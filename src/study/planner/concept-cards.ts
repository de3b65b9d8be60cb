import type { Deck, DeckCard } from '#content/compiled.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';

/** A key concept has the cards that its memory is measured by, and a term has those that name it. */
export function getConceptCards(
  { cards, concepts }: Pick<Deck, 'cards' | 'concepts'>,
  id: string,
): readonly DeckCard[] {
  const isTerm = concepts.some((concept) => concept.id === id && concept.below !== undefined);
  if (isTerm) return cards.filter(({ concept }) => concept === id);
  return selectMeasuredCards(cards.filter(({ keyConcept }) => keyConcept === id));
}
