/**
 * Builds a day's review in three stages: gather the candidates, limit them to the time available, and order them. The
 * result has every card that fits in the day, and `day-plan.ts` decides how many of them are required.
 *
 * This file is loaded before the first card is shown, so it mustn't import the plan.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { CardRow, MissedQuestion } from '#study/progress/projections/rows.ts';
import { isImpossibleDay } from '#study/scheduling/next-day.ts';
import { computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import { hasTimeForCard } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { type DueCards, listCardsToRetry, sumDueCards, getDueCutoffDay, gatherDueCards } from './due-cards.ts';
import {
  type CardGroups,
  type ReviewTimeBudget,
  fillSlots,
  countOwnCardSlots,
  getRemainingBudget,
  getFullDayBudget,
} from './time-budget.ts';
import { getEarlyCardLimit, gatherNewCards } from './new-cards.ts';
import { interleaveGroups, insertRetryCards } from './queue-order.ts';
import { isAfterBreak, isBackFromBreak } from './recent-days.ts';
import { isWeekly } from './rhythm.ts';

export interface Review {
  readonly entries: readonly QueuedCard[];
  /** Questions missed on earlier days, which are asked instead of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** The review time left today. */
  readonly leftMs: number;
  /** The learner's ratio of actual to expected misses, from `computeForgettingRatio`. */
  readonly forgetting: number;
}

export interface ReviewOptions {
  /** Stops after this many cards, not counting retries. */
  readonly maxCards?: number | undefined;
  /**
   * An extra review gets the full daily time limit again, has no new cards, and doesn't wait for the weekly review day.
   */
  readonly isExtra?: boolean;
}

/** Returns the day's review, with the retries left over from earlier today inserted. */
export function buildReview(collection: Collection, { maxCards, isExtra }: ReviewOptions = {}): Review {
  const { entries, due, time } = isExtra ? buildQueue(collection, true) : getReviewQueue(collection);
  return {
    entries: insertRetryCards(entries.slice(0, maxCards), listCardsToRetry(collection), time.leftMs),
    missed: due.missed,
    leftMs: time.leftMs,
    forgetting: computeForgettingRatio(collection.studyRows.cardRows),
  };
}

/** Builds the review for "Study more": the rest of the day's queue or, if that's empty, an extra review. */
export const buildStudyMoreReview = (collection: Collection): Review =>
  buildReview(collection, { isExtra: getReviewQueue(collection).entries.length === 0 });

/** Returns the day's review entries without retries, along with the candidates they were chosen from. */
export const getReviewQueue = memoisePerCollection((collection): ReviewQueue => buildQueue(collection, false));

interface GatheredCards {
  readonly time: ReviewTimeBudget;
  readonly due: DueCards;
  /** The IDs of the new cards. */
  readonly newCards: readonly string[];
}

interface ReviewQueue extends GatheredCards {
  readonly entries: readonly QueuedCard[];
}

function buildQueue(collection: Collection, isExtra: boolean): ReviewQueue {
  const gatheredCards = gatherCards(collection, isExtra);
  const groups = limitToTimeBudget(collection, gatheredCards);
  const entries = orderCards(collection, groups, gatheredCards.due.missed);
  return { ...gatheredCards, entries };
}

/** Finds the time that's left, the due cards, and the day's share of new cards. */
function gatherCards(collection: Collection, isExtra: boolean): GatheredCards {
  const time = isExtra ? getFullDayBudget(collection) : getRemainingBudget(collection);
  const due = gatherDueCards(collection, isExtra ? collection.today : getDueCutoffDay(collection), time.slots);
  const newCards = isExtra || isRestDay(collection, due) ? [] : gatherNewCards(collection, due, time.slots);
  // A new card with a missed question is already among the due cards.
  return { time, due, newCards: newCards.filter((id) => due.missed.every(({ card }) => card !== id)) };
}

/** Limits the learner's own cards to their share of the time, and then limits all the cards to the total time. */
function limitToTimeBudget(collection: Collection, { time, due, newCards }: GatheredCards): CardGroups {
  if (!hasTimeForCard(time.leftMs)) return [];
  const { studyRows, today } = collection;
  const newCourseCards = newCards.filter((id) => !isOwnCardId(id));
  const ownSlots = countOwnCardSlots(time, due.course.length + newCourseCards.length);
  const dueOwnCards = due.own.slice(0, ownSlots);
  // New own cards only get the own slots that the due ones leave free.
  const excessOwnCards = newCards.filter(isOwnCardId).slice(ownSlots - dueOwnCards.length);
  const daysWithGrades = studyRows.days.filter(({ graded, day }) => graded > 0 && !isImpossibleDay(day, today));
  const candidates = {
    due: [...due.course, ...dueOwnCards],
    newCards: newCards.filter((id) => !excessOwnCards.includes(id)),
    earlyNewCards: newCourseCards.slice(0, getEarlyCardLimit(collection)),
    startsWithEasyCards: isAfterBreak(daysWithGrades, today),
  };
  return fillSlots(candidates, time.slots, today);
}

/**
 * Interleaves the concepts and puts missed questions first. After a break they go last instead, so that the learner
 * starts with cards they still know.
 */
function orderCards(
  collection: Collection,
  groups: CardGroups,
  missed: readonly MissedQuestion[],
): readonly QueuedCard[] {
  const { studyRows, settings, today } = collection;
  const isReturningFromBreak = isBackFromBreak(studyRows.days, today, isWeekly(settings, today));
  const missedCardIds = new Set(missed.map(({ card }) => card));
  // Rank 0 sorts first. Normally, the missed questions' cards get rank 0. After a break, all the other cards do.
  const getRank = ({ card }: QueuedCard): number => Number(missedCardIds.has(card) === isReturningFromBreak);
  return interleaveGroups(groups, collection).toSorted((a, b) => getRank(a) - getRank(b));
}

/**
 * Whether today is between two weekly reviews with no cards left over, and so gets no new cards. A weekly review that's
 * done late still gets its new cards, even after its last due card has been graded.
 */
function isRestDay(collection: Collection, due: DueCards): boolean {
  const { studyRows, today } = collection;
  const cutoffDay = getDueCutoffDay(collection);
  const wasDueAndReviewedToday = (row: CardRow): boolean =>
    row.reviewDay === today && (row.firstReview?.dueDay ?? today) <= cutoffDay;
  return cutoffDay < today && sumDueCards(due) === 0 && !studyRows.cardRows.some(wasDueAndReviewedToday);
}
