/**
 * The queue holds everything that could be reviewed on a day, and the day's plan says how much of it is asked for.
 * Whatever a screen says about today or a coming day comes from here.
 */
import { dayPlan, type DayPlan, type ReviewFacts, type ReviewTask } from '#progress/planning/day-plan.ts';
import { isBuried } from '#scheduling/next-day.ts';
import type { QueuedCard } from '#scheduling/queue.ts';
import { dayStartMs, type Instant } from '#scheduling/study-day.ts';
import { hasOwedNewCards } from './owed-cards.ts';
import { withRetries } from './retries.ts';
import type { TodaysQueue } from './todays-queue.ts';

/** A list of cards asks once for each of its rows. */
const plans = new WeakMap<TodaysQueue, DayPlan>();

/** The plan of the queue's day. The queue must be a whole one, not a filter's. */
export function planOfQueue(queue: TodaysQueue): DayPlan {
  const { studyRows, today, ownCards } = queue;
  const now = { at: dayStartMs(today, studyRows.offset), offset: studyRows.offset };
  const plan =
    plans.get(queue) ??
    dayPlan({
      ...studyRows,
      standing: studyRows,
      cards: reviewFacts(queue, now),
      hasOwnCards: ownCards.length > 0,
      now,
    });
  plans.set(queue, plan);
  return plan;
}

export const openReview = (queue: TodaysQueue): ReviewTask | undefined =>
  planOfQueue(queue).open.find((task) => task.kind === 'review');

/** The cards of the day's review, including retries. There are none once it's finished. */
export function askedCards(queue: TodaysQueue): readonly QueuedCard[] {
  const review = openReview(queue);
  return review ? withRetries(queue, review.cards).entries : [];
}

export const isAsked = (queue: TodaysQueue, card: string): boolean =>
  askedCards(queue).some((entry) => entry.card === card);

const reviewFacts = (queue: TodaysQueue, now: Instant): ReviewFacts => ({
  waiting: queue.entries.length,
  retries: withRetries(queue).entries.length - queue.entries.length,
  isOwed: queue.hasDue || hasOwedNewCards(queue, now),
  reviewed: queue.studyRows.cardRows.filter(({ reviewDay }) => reviewDay === queue.today).length,
  // A postponed card still counts if a lesson or a check has graded it since.
  postponed: queue.studyRows.cardRows.filter(
    (row) => isBuried(row.buriedUntil, queue.today) && row.reviewDay !== queue.today,
  ).length,
  stillToTeach: queue.stillToTeach,
});
