/** What Today and the ending of a review say about the cards that no task asks for. */
import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { isWeekly } from '#study/planner/rhythm.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { openReview, planOf } from '#study/planner/day-plan.ts';
import { nextReview } from '#study/planner/return-days.ts';
import { dayWords } from '#view/features/formatting/format-date.ts';
import { formatReviewSize, stepCounts } from './task-labels.ts';

export const moreDueWords = (count: number): string =>
  `${counted(count, 'more card is', 'more cards are')} due, but can wait for another day.`;

/**
 * What tomorrow's plan asks for, and when the next review is. While today's step is still open, tomorrow's step isn't
 * known, and it may get more cards. Empty if nothing is coming.
 */
export function comingWords(collection: Collection): string {
  const { open, laterMinutes, deadline } = planOf(collection);
  if (laterMinutes > 0) return 'New cards will join today’s review as you read.';
  const isSettled = open.every(({ kind }) => kind !== 'course');
  if (deadline?.nextDay && deadline.nextDay > collection.today + 1 && deadline.steps.length > 0) {
    return `Your plan continues on ${dayWords(deadline.nextDay)}.`;
  }
  const next = nextReview(collection);
  const tomorrow = next?.today === collection.today + 1 ? next : { ...collection, today: collection.today + 1 };
  const steps = planOf(tomorrow).open.flatMap((task) =>
    task.kind === 'course' && isSettled ? [task.step, ...task.moreSteps] : [],
  );
  const review = next === tomorrow && openReview(next);
  if (review) {
    const parts = [formatReviewSize(review), ...stepCounts(steps)];
    return `Tomorrow: ${listed(parts)}${isSettled ? '' : ' so far'}.`;
  }
  const course = steps.length > 0 ? `Tomorrow: ${listed(stepCounts(steps))}.` : '';
  if (!next) return course;
  if (isWeekly(collection.settings, next.today)) {
    return `${course} Your next review is on ${dayWords(next.today)}.`.trim();
  }
  return `${course} ${isSettled ? 'Your' : 'So far, your'} next review is ${describeDue(next.today, collection.today)}.`.trim();
}
