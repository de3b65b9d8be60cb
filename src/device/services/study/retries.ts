/** Keeps the promise of Again, that a card returns soon, also for a learner who has left the review in between. */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import { isBuried } from '#scheduling/next-day.ts';
import { hasTimeForCard } from '#scheduling/review-time.ts';
import { OTHERS_BEFORE_RETURN } from '#scheduling/session.ts';
import type { TodaysQueue } from './todays-queue.ts';

/** The cards whose latest grade in a review today is Again. */
export function cardsToRetry({ rows, cards, today, filter }: TodaysQueue): readonly string[] {
  return [...rows.values()]
    .filter((row) => row.reviewDay === today && row.isToRetry && !row.isSuspended && !isBuried(row.buriedUntil, today))
    .filter(({ card, major }) => isOwnCardId(card) || (cards.has(card) && major === majorOf(cards.get(card) ?? {})))
    .map(({ card }) => card)
    .filter((card) => filter?.ids.has(card) ?? true);
}

/** What a review asks: the first `mostCards` of the queue and, while there is time, the retries among them. */
export function withRetries(queue: TodaysQueue, mostCards?: number): TodaysQueue {
  const entries = queue.entries.slice(0, mostCards);
  const retries = (hasTimeForCard(queue.leftMs) ? cardsToRetry(queue) : [])
    .filter((card) => entries.every((entry) => entry.card !== card))
    .map((card) => ({ card, isNew: false }));
  return { ...queue, entries: entries.toSpliced(OTHERS_BEFORE_RETURN, 0, ...retries) };
}
