import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { countDueCards, listCardsToRetry } from '#study/planner/due-cards.ts';
import { getReviewQueue } from '#study/planner/review.ts';

/**
 * Names the cards that are still waiting once today's review has none left, so that a screen never just says that it's
 * done. Returns '' if there aren't any.
 */
export function describeWaitingCards(collection: Collection): string {
  const dueCount = countDueCards(collection);
  if (dueCount > 0) return `${formatCount(dueCount, 'more card')} due`;
  const retryCount = listCardsToRetry(collection).length;
  if (retryCount > 0) return `${formatCount(retryCount, 'missed card')} left`;
  const newCount = getReviewQueue(collection).entries.length;
  return newCount > 0 ? `${formatCount(newCount, 'new card')} ready` : '';
}
