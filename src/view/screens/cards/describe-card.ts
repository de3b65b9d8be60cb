import type { Deck } from '#content/compiled.ts';
import { isWeakCard } from '#study/progress/memory/weak-card.ts';
import { hasWritingConflict } from '#study/progress/writing/writing.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { getCardStatus } from '#device/services/cards/card-status.ts';
import { formatDeckTag } from '#device/services/cards/study-card.ts';
import { isInPlannedReview } from '#study/planner/day-plan.ts';
import { describeDueStatus } from '#study/planner/return-days.ts';
import type { NamedDeck } from './named-decks.ts';

export const findConceptName = ({ concepts }: Deck, id: string): string | undefined =>
  concepts.find((concept) => concept.id === id)?.name;

/** The line below a card in the list: "Mine · Leases · missed on 3 days · due tomorrow". */
export function describeListedCard(
  { card, isDeleted }: ListedCard,
  collection: CardList['collection'],
  shownIn?: NamedDeck,
): string {
  const { rows, today, deck } = collection;
  const row = rows.get(card.id);
  const status = getCardStatus(card, row, today);
  const writing = 'text' in card ? card.writing : row?.wording;
  const asNew = isInPlannedReview(collection, card.id) ? 'new today' : 'new';
  const outOfReviews = status.kind === 'suspended' ? 'suspended' : asNew;
  const topic = findConceptName(deck, card.concept) ?? formatDeckTag(card);
  const standing = row && status.kind === 'learning' ? describeDueStatus(collection, row) : outOfReviews;
  return [
    !shownIn && 'text' in card && 'Mine',
    topic?.toLowerCase() !== shownIn?.name.toLowerCase() && topic,
    !shownIn && 'isDeeper' in card && 'Go deeper',
    row?.reworded && 'edited',
    writing && hasWritingConflict(writing) && 'changed on two devices',
    row && isWeakCard(row) && `missed on ${row.missedDays} days`,
    isDeleted ? 'deleted' : standing,
  ]
    .filter(Boolean)
    .join(' · ');
}
