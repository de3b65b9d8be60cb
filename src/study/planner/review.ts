/**
 * Builds a day's review in three stages: gather the candidates, limit them to the time available, and order them. The
 * result has every card that fits in the day, and `day-plan.ts` decides whether they're required.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { type DueCards, listCardsToRetry, getDueCutoffDay, gatherDueCards } from './due-cards.ts';
import {
  type CardGroups,
  type ReviewTimeBudget,
  fillSlots,
  countOwnCardSlots,
  getRemainingBudget,
  createTimeBudget,
} from './time-budget.ts';
import { gatherNewCards, selectEarlyCards } from './new-cards.ts';
import { interleaveGroups, insertRetryCards } from './queue-order.ts';
import { getDayWork } from './work.ts';

export interface Review {
  readonly entries: readonly QueuedCard[];
  /** Questions missed on earlier days, which are asked instead of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** The review time left today. */
  readonly leftMs: number;
  /** The ratio of actual to expected misses to schedule for, from `getForgettingRatio`. */
  readonly forgetting: number;
}

/** Returns the day's review, with the retries left over from earlier today inserted. */
export const buildReview = (collection: Collection): Review => toReview(collection, getReviewQueue(collection));

/** Builds the review for "Study more": the rest of the day's queue or, if that's empty, an extra review. */
export const buildStudyMoreReview = (collection: Collection): Review =>
  getReviewQueue(collection).entries.length > 0
    ? buildReview(collection)
    : toReview(collection, buildQueue(collection, true));

/** Builds a review of only the cards that were missed earlier today, even if the day's time is up. */
export const buildRetryReview = (collection: Collection): Review =>
  toReview(collection, { ...buildQueue(collection, true), entries: [] });

function toReview(collection: Collection, { entries, due, time }: ReviewQueue): Review {
  return {
    entries: insertRetryCards(entries, listCardsToRetry(collection), time.leftMs),
    missed: due.missed,
    leftMs: time.leftMs,
    forgetting: getForgettingRatio(collection),
  };
}

/** On the course, the ratio doesn't apply, because shorter intervals would take the time that the work needs. */
export const getForgettingRatio = (collection: Collection): number =>
  getDayWork(collection).isOnCourse ? 1 : computeForgettingRatio(collection.studyRows.cardRows);

/** Returns the day's review entries without retries, along with the candidates they were chosen from. */
export const getReviewQueue = memoisePerCollection((collection): ReviewQueue => buildQueue(collection, false));

interface ReviewQueue {
  readonly time: ReviewTimeBudget;
  readonly due: DueCards;
  readonly entries: readonly QueuedCard[];
}

/** An extra review gets a whole day's minutes, has no new cards, and doesn't wait for the weekly review day. */
function buildQueue(collection: Collection, isExtra: boolean): ReviewQueue {
  const time = isExtra ? createTimeBudget(collection.settings.minutesPerDay * 60_000) : getRemainingBudget(collection);
  const due = gatherDueCards(collection, isExtra ? collection.today : getDueCutoffDay(collection), time.slots);
  const groups = selectCards(collection, { time, due }, () => !isExtra);
  return { time, due, entries: interleaveGroups(groups, collection) };
}

/**
 * Limits the learner's own cards to their share of the time, and then limits all the cards to the total time. New cards
 * are only chosen from those that `isEligible` accepts.
 */
export function selectCards(
  collection: Collection,
  { time, due }: Omit<ReviewQueue, 'entries'>,
  isEligible: (cardId: string) => boolean,
): CardGroups {
  if (!hasTimeForCard(time.leftMs)) return [];
  const newCards = gatherNewCards(collection, due, time.slots, isEligible);
  const newCourseCards = newCards.filter((id) => !isOwnCardId(id));
  const ownSlots = countOwnCardSlots(time, due.course.length + newCourseCards.length);
  const dueOwnCards = due.own.slice(0, ownSlots);
  // New own cards only get the own slots that the due ones leave free.
  const excessOwnCards = newCards.filter(isOwnCardId).slice(ownSlots - dueOwnCards.length);
  const candidates = {
    due: [...due.course, ...dueOwnCards],
    newCards: newCards.filter((id) => !excessOwnCards.includes(id)),
    earlyNewCards: selectEarlyCards(collection, newCourseCards),
  };
  return fillSlots(candidates, time.slots, collection.today);
}
