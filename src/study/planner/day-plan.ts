/**
 * The queue holds everything that could be reviewed on a day, and the plan says how much of it is asked for, alongside which
 * step of the course. Whatever a screen says about today or a coming day comes from here.
 */
import { isBuried } from '#study/scheduling/next-day.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Instant, dayStartMs } from '#study/scheduling/study-day.ts';
import { type Collection, memoized } from './collection.ts';
import { cardsToRetry, countOfDue } from './due-cards.ts';
import { deadlineCards } from './new-cards.ts';
import { withRetries } from './queue-order.ts';
import { hasOwedNewCards } from './owed-cards.ts';
import { queueOf, reviewOf } from './review.ts';
import { type DayPlan, type ReviewFacts, type ReviewTask, dayPlan } from './tasks.ts';
import { findWaitingSince } from './waiting-since.ts';

export const planOf = memoized((collection): DayPlan => {
  const { studyRows, today, ownCards } = collection;
  const now = { at: dayStartMs(today, studyRows.offset), offset: studyRows.offset };
  const cards = reviewFacts(collection, now);
  return dayPlan({ ...studyRows, standing: studyRows, cards, hasOwnCards: ownCards.length > 0, now });
});

export const openReview = (collection: Collection): ReviewTask | undefined =>
  planOf(collection).open.find((task) => task.kind === 'review');

/** The cards of the day's review, including retries. There are none once it's finished. */
export const askedCards = memoized((collection): readonly QueuedCard[] => {
  const task = openReview(collection);
  return task ? reviewOf(collection, { most: task.cards }).entries : [];
});

export const isAsked = (collection: Collection, card: string): boolean =>
  askedCards(collection).some((entry) => entry.card === card);

function reviewFacts(collection: Collection, now: Instant): ReviewFacts {
  const { studyRows, today } = collection;
  const { entries, due, time } = queueOf(collection);
  const planned = deadlineCards(collection);
  const untaught = Math.max(0, planned.perDay - planned.introducedToday - planned.cards.length);
  return {
    waiting: entries.length,
    retries: withRetries(entries, cardsToRetry(collection), time.leftMs).length - entries.length,
    isOwed: countOfDue(due) > 0 || hasOwedNewCards(collection, now),
    reviewed: studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today).length,
    // A postponed card still counts if a lesson or a check has graded it since.
    postponed: studyRows.cardRows.filter((row) => isBuried(row.buriedUntil, today) && row.reviewDay !== today).length,
    stillToTeach: Math.min(untaught, time.slots - entries.length),
    slots: time.slots,
    waitingSince: findWaitingSince(collection),
  };
}
