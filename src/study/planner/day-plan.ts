/**
 * The queue holds everything that could be reviewed on a day, and the plan says how much of it is asked for, alongside which
 * step of the course. Whatever a screen says about today or a coming day comes from here.
 */
import { isBuried } from '#study/scheduling/next-day.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Instant, dayStartMs } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { listCardsToRetry, sumDueCards } from './due-cards.ts';
import { getDeadlineCards } from './new-cards.ts';
import { insertRetryCards } from './queue-order.ts';
import { hasOwedNewCards } from './owed-cards.ts';
import { getReviewQueue, buildReview } from './review.ts';
import { type DayPlan, type ReviewFacts, type ReviewTask, buildDayPlan } from './tasks.ts';
import { findWaitingSince } from './waiting-since.ts';

export const getDayPlan = memoisePerCollection((collection): DayPlan => {
  const { studyRows, today, ownCards } = collection;
  const now = { at: dayStartMs(today, studyRows.offset), offset: studyRows.offset };
  const cards = reviewFacts(collection, now);
  return buildDayPlan({ ...studyRows, standing: studyRows, cards, hasOwnCards: ownCards.length > 0, now });
});

export const findOpenReviewTask = (collection: Collection): ReviewTask | undefined =>
  getDayPlan(collection).open.find((task) => task.kind === 'review');

/** The cards of the day's review, including retries. There are none once it's finished. */
export const getPlannedReviewCards = memoisePerCollection((collection): readonly QueuedCard[] => {
  const task = findOpenReviewTask(collection);
  return task ? buildReview(collection, { maxCards: task.cards }).entries : [];
});

export const isInPlannedReview = (collection: Collection, card: string): boolean =>
  getPlannedReviewCards(collection).some((entry) => entry.card === card);

function reviewFacts(collection: Collection, now: Instant): ReviewFacts {
  const { studyRows, today } = collection;
  const { entries, due, time } = getReviewQueue(collection);
  const planned = getDeadlineCards(collection);
  const untaught = Math.max(0, planned.perDay - planned.introducedToday - planned.cards.length);
  return {
    waiting: entries.length,
    retries: insertRetryCards(entries, listCardsToRetry(collection), time.leftMs).length - entries.length,
    isOwed: sumDueCards(due) > 0 || hasOwedNewCards(collection, now),
    reviewed: studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today).length,
    // A postponed card still counts if a lesson or a check has graded it since.
    postponed: studyRows.cardRows.filter((row) => isBuried(row.buriedUntil, today) && row.reviewDay !== today).length,
    stillToTeach: Math.min(untaught, time.slots - entries.length),
    slots: time.slots,
    waitingSince: findWaitingSince(collection),
  };
}
