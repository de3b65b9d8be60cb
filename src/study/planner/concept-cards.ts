import type { Deck, DeckCard } from '#content/compiled.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';

/**
 * For a key concept, returns the cards that measure how well the learner remembers it (see `selectMeasuredCards`). For
 * a term (a concept below a key concept), returns the cards whose `concept` is that term.
 */
export function getConceptCards(
  { cards, concepts }: Pick<Deck, 'cards' | 'concepts'>,
  id: string,
): readonly DeckCard[] {
  const isTerm = concepts.some((concept) => concept.id === id && concept.below !== undefined);
  if (isTerm) return cards.filter(({ concept }) => concept === id);
  return selectMeasuredCards(cards.filter(({ keyConcept }) => keyConcept === id));
}
