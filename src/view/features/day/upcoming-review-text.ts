import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { findOpenReviewTask } from '#study/planner/day-plan.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import { formatConceptCount, formatReviewSize } from './task-labels.ts';

/**
 * Says when the next review is and how long it takes, or returns an empty string if there isn't one. `upcoming` is the
 * collection on the day of that review, as returned by `findUpcomingReview`.
 */
export function describeUpcomingReview(collection: Collection, upcoming: Collection | undefined): string {
  const review = upcoming && findOpenReviewTask(upcoming);
  if (!upcoming || !review) return '';
  const dayPhrase = upcoming === collection ? 'today' : `on ${formatWeekdayAndDate(upcoming.today)}`;
  const reviewSize = review.cards > 0 ? formatReviewSize(review) : `${formatConceptCount(review.prompts)} to explain`;
  return `Your next review is ${dayPhrase}, with ${reviewSize} in about ${formatCount(review.minutes, 'minute')}.`;
}
