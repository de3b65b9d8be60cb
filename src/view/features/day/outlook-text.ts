/** What Today and the ending of a review say about the cards that no task asks for. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { findOpenReviewTask, getDayPlan } from '#study/planner/day-plan.ts';
import { findNextReview } from '#study/planner/return-days.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import { formatReviewSize, formatStepCounts } from './task-labels.ts';

export const describeMoreDueCards = (count: number): string =>
  `${formatCount(count, 'more card is', 'more cards are')} due, but can wait for another day.`;

/**
 * What tomorrow's plan asks for, and when the next review is. While today's step is still open, tomorrow's step isn't
 * known, and it may get more cards. Empty if nothing is coming.
 */
export function describeUpcomingPlan(collection: Collection): string {
  const { open, laterMinutes, deadline } = getDayPlan(collection);
  if (laterMinutes > 0) return 'New cards will join today’s review as you read.';
  const isSettled = open.every(({ kind }) => kind !== 'course');
  if (deadline?.nextDay && deadline.nextDay > collection.today + 1 && deadline.steps.length > 0) {
    return `Your plan continues on ${formatWeekdayAndDate(deadline.nextDay)}.`;
  }
  const next = findNextReview(collection);
  const tomorrow = next?.today === collection.today + 1 ? next : { ...collection, today: collection.today + 1 };
  const steps = getDayPlan(tomorrow).open.flatMap((task) =>
    task.kind === 'course' && isSettled ? [task.step, ...task.moreSteps] : [],
  );
  const review = next === tomorrow && findOpenReviewTask(next);
  if (review) {
    const parts = [formatReviewSize(review), ...formatStepCounts(steps)];
    return `Tomorrow: ${formatList(parts)}${isSettled ? '' : ' so far'}.`;
  }
  const course = steps.length > 0 ? `Tomorrow: ${formatList(formatStepCounts(steps))}.` : '';
  if (!next) return course;
  if (isWeekly(collection.settings, next.today)) {
    return `${course} Your next review is on ${formatWeekdayAndDate(next.today)}.`.trim();
  }
  return `${course} ${isSettled ? 'Your' : 'So far, your'} next review is ${describeDue(next.today, collection.today)}.`.trim();
}
