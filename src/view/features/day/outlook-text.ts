/** The text on Today and at the end of a review about cards and steps that aren't in today's tasks. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { skipDaysOff } from '#study/planner/deadline-pace.ts';
import { listAvailableCards, listUnstartedOwnCards } from '#study/planner/new-cards.ts';
import { getReviewMinutes, isWeekly } from '#study/planner/rhythm.ts';
import { estimateReviewMinutes } from '#study/scheduling/review-time.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { findOpenReviewTask, getDayPlan } from '#study/planner/day-plan.ts';
import type { OpenTask } from '#study/planner/tasks.ts';
import { findNextReview } from '#study/planner/return-days.ts';
import { formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import { formatReviewSize } from './task-labels.ts';

const isDeadlinesLastDay = (collection: Collection): boolean => getDayPlan(collection).deadline?.nextDay === null;

export function formatMoreDueCards(count: number, collection: Collection): string {
  const dueText = `${formatCount(count, 'more card is', 'more cards are')} due`;
  return isDeadlinesLastDay(collection) ? `${dueText}.` : `${dueText}, but can wait for another day.`;
}

/** If the cards wouldn't even fit in the next review, this also says that they won't make it any longer. */
export function describeMoreDueCards(count: number, collection: Collection): string {
  const sentence = formatMoreDueCards(count, collection);
  const limitMinutes = getReviewMinutes(collection.settings, collection.today + 1);
  if (estimateReviewMinutes(count) <= limitMinutes || isDeadlinesLastDay(collection)) return sentence;
  return `${sentence} While you catch up, each review stays within your ${limitMinutes}-minute limit.`;
}

/**
 * Describes tomorrow's plan and when the next review is, or returns an empty string if nothing is coming. While today's
 * course step or practice is still open, tomorrow's isn't known, and tomorrow's review may still gain cards.
 */
export function describeUpcomingPlan(collection: Collection): string {
  const { open: openTasks, laterMinutes } = getDayPlan(collection);
  // Under a deadline, reading today's sections adds their cards to today's review.
  if (laterMinutes > 0) return 'New cards will join today’s review as you read.';
  const isTomorrowKnown = openTasks.every(({ kind }) => kind === 'review');
  const nextStudyDay = skipDaysOff(collection.settings, collection.today + 1);
  if (nextStudyDay > collection.today + 1 && getDayPlan({ ...collection, today: nextStudyDay }).open.length > 0) {
    const subject = isTomorrowKnown ? 'Your plan' : 'After today, your plan';
    return `${subject} continues on ${formatWeekdayAndDate(nextStudyDay)}.`;
  }
  // `nextReview` and `tomorrow` are copies of the collection, with `today` moved to a future day.
  const nextReview = findNextReview(collection);
  const tomorrow =
    nextReview?.today === collection.today + 1 ? nextReview : { ...collection, today: collection.today + 1 };
  const tomorrowsWork = isTomorrowKnown ? formatWorkCounts(getDayPlan(tomorrow).open) : [];
  const tomorrowsReview = nextReview === tomorrow && findOpenReviewTask(nextReview);
  if (tomorrowsReview) {
    const workload = [formatReviewSize(tomorrowsReview), ...tomorrowsWork];
    return `Tomorrow: ${formatList(workload)}${isTomorrowKnown ? '' : ' so far'}.`;
  }
  const workSentence = tomorrowsWork.length > 0 ? `Tomorrow: ${formatList(tomorrowsWork)}.` : '';
  if (!nextReview) return `${workSentence} ${describeCardsOnHold(collection)}`.trim();
  if (isWeekly(collection.settings, nextReview.today)) {
    return `${workSentence} Your next review is on ${formatWeekdayAndDate(nextReview.today)}.`.trim();
  }
  return `${workSentence} ${isTomorrowKnown ? 'Your' : 'So far, your'} next review is ${describeDue(nextReview.today, collection.today)}.`.trim();
}

/** Returns an empty string unless a new-card limit of 0 is keeping cards out of the reviews. */
function describeCardsOnHold(collection: Collection): string {
  if (collection.settings.newCardsPerDay > 0) return '';
  const count = listAvailableCards(collection).length + listUnstartedOwnCards(collection).length;
  if (count === 0) return '';
  return `${formatCount(count, 'new card is', 'new cards are')} on hold, because “New cards per day” is 0 in Settings.`;
}

const WORK_PLURALS = { section: 'sections', check: 'checks', quiz: 'quizzes', puzzle: 'puzzles', exam: 'exams' };

/** Returns one phrase for each kind of work besides the review, such as "2 sections", "a quiz" or "the exam". */
function formatWorkCounts(tasks: readonly OpenTask[]): readonly string[] {
  const entries = tasks.flatMap((task): readonly { readonly kind: string }[] => {
    if (task.kind === 'review') return [];
    return task.kind === 'course' ? [task.step, ...task.moreSteps] : [task.practice, ...task.morePractice];
  });
  return Object.entries(WORK_PLURALS).flatMap(([kind, plural]) => {
    const count = entries.filter((entry) => entry.kind === kind).length;
    if (count === 0) return [];
    return count > 1 ? `${count} ${plural}` : `${kind === 'exam' ? 'the' : 'a'} ${kind}`;
  });
}
