import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import { getNextShowDay } from '#study/scheduling/next-day.ts';
import type { Collection } from './collection.ts';
import { listUnstartedCourseCards, listUnstartedOwnCards } from './new-cards.ts';
import type { OutlookInput } from './outlook.ts';
import { buildReview } from './review.ts';

/** Builds the starting state for `simulateOutlook`. The collection must include the rows of all cards. */
export function buildOutlookInput(collection: Collection): OutlookInput {
  const { rows, settings, today } = collection;
  const { leftMs, forgetting } = buildReview(collection);
  const startedCards = [
    ...collection.deck.cards,
    ...collection.ownCardIds.map((id) => ({ id, rev: undefined })),
  ].flatMap((card) => {
    const row = rows.get(card.id);
    if (!row?.memory || row.isSuspended || row.major < getMajorRevision(card)) return [];
    return {
      memory: row.memory,
      lastDay: row.lastDay ?? today,
      dueDay: getNextShowDay(row, today) ?? today,
      isOwn: isOwnCardId(card.id),
    };
  });
  const { readyBy, retention, reviewOn, newCardsPerDay, minutesPerDay } = settings;
  const paceSettings = { readyBy, retention, reviewOn, newCardsPerDay, minutesPerDay };
  return {
    ...paceSettings,
    newCourseCardCount: listUnstartedCourseCards(collection).length,
    newOwnCardCount: listUnstartedOwnCards(collection).length,
    cards: startedCards,
    today,
    leftMs,
    forgetting,
  };
}
