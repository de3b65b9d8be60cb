import type { Deck } from '#content/compiled.ts';
import { isWeak } from '#study/progress/memory/weak-card.ts';
import { needsChoice } from '#study/progress/writing/writing.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { statusOf } from '#device/services/cards/card-status.ts';
import { deckOf } from '#device/services/cards/study-card.ts';
import { isAsked } from '#study/planner/day-plan.ts';
import { dueWords } from '#study/planner/return-days.ts';
import type { NamedDeck } from './named-decks.ts';

export const conceptName = ({ concepts }: Deck, id: string): string | undefined =>
  concepts.find((concept) => concept.id === id)?.name;

/** The line below a card in the list: "Mine · Leases · missed on 3 days · due tomorrow". */
export function aboutCard(
  { card, isDeleted }: ListedCard,
  collection: CardList['collection'],
  shownIn?: NamedDeck,
): string {
  const { rows, today, deck } = collection;
  const row = rows.get(card.id);
  const status = statusOf(card, row, today);
  const writing = 'text' in card ? card.writing : row?.wording;
  const asNew = isAsked(collection, card.id) ? 'new today' : 'new';
  const outOfReviews = status.kind === 'suspended' ? 'suspended' : asNew;
  const topic = conceptName(deck, card.concept) ?? deckOf(card);
  const standing = row && status.kind === 'learning' ? dueWords(collection, row) : outOfReviews;
  return [
    !shownIn && 'text' in card && 'Mine',
    topic?.toLowerCase() !== shownIn?.name.toLowerCase() && topic,
    !shownIn && 'isDeeper' in card && 'Go deeper',
    row?.reworded && 'edited',
    writing && needsChoice(writing) && 'changed on two devices',
    row && isWeak(row) && `missed on ${row.missedDays} days`,
    isDeleted ? 'deleted' : standing,
  ]
    .filter(Boolean)
    .join(' · ');
}
