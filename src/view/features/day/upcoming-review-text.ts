import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { findOpenReviewTask, getDayPlan } from '#study/planner/day-plan.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import { formatReviewSize } from './task-labels.ts';

/** When the `upcomingReview` is, and how long it takes. Empty if there is none. */
export function describeUpcomingReview(collection: Collection, next: Collection | undefined): string {
  if (!findOpenReviewTask(collection) && getDayPlan(collection).laterMinutes > 0) {
    return 'Your next review is today, after the next section.';
  }
  const review = next && findOpenReviewTask(next);
  if (!next || !review) return '';
  const day = next === collection ? 'today' : `on ${formatWeekdayAndDate(next.today)}`;
  const cards = formatReviewSize(review);
  return `Your next review is ${day}, with ${cards} in about ${formatCount(review.minutes, 'minute')}.`;
}
