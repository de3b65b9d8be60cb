import { groupBy } from '#base/group-by.ts';
import type { Deck } from '#content/compiled.ts';
import { formatDeckTag, type StudyCard } from '#study/cards/study-card.ts';

type DeckConcept = Deck['concepts'][number];

export interface MissedGroup {
  readonly name: string;
  /** Absent for own cards that aren't linked to a concept, which are grouped by their deck instead. */
  readonly concept: DeckConcept | undefined;
  readonly cards: readonly StudyCard[];
}

/** Groups cards by key concept, with the largest group first. */
export function groupMissedCards(
  cards: readonly StudyCard[],
  { concepts }: Pick<Deck, 'concepts'>,
): readonly MissedGroup[] {
  const findConcept = (conceptId: string): DeckConcept | undefined => concepts.find(({ id }) => id === conceptId);
  const findKeyConcept = (card: StudyCard): DeckConcept | undefined =>
    findConcept('keyConcept' in card ? card.keyConcept : (findConcept(card.concept)?.below ?? card.concept));
  return [...groupBy(cards, (card) => findKeyConcept(card) ?? formatDeckTag(card) ?? 'Your cards')]
    .map(([key, groupCards]) =>
      typeof key === 'string'
        ? { name: key, concept: undefined, cards: groupCards }
        : { name: key.name, concept: key, cards: groupCards },
    )
    .sort((a, b) => b.cards.length - a.cards.length);
}
