import { counted } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { openReview, planOf } from '#study/planner/day-plan.ts';
import { dayWords } from '#view/features/formatting/format-date.ts';
import { formatReviewSize } from './task-labels.ts';

/** When the `upcomingReview` is, and how long it takes. Empty if there is none. */
export function upcomingWords(collection: Collection, next: Collection | undefined): string {
  if (!openReview(collection) && planOf(collection).laterMinutes > 0) {
    return 'Your next review is today, after the next section.';
  }
  const review = next && openReview(next);
  if (!next || !review) return '';
  const day = next === collection ? 'today' : `on ${dayWords(next.today)}`;
  const cards = formatReviewSize(review);
  return `Your next review is ${day}, with ${cards} in about ${counted(review.minutes, 'minute')}.`;
}
