/**
 * Builds a day's review in three steps: gather, limit and order. It has every card that fits in the day, and `day-plan.ts` says
 * how many of them the day asks for. This file loads before the first card, so it must not import the plan.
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
  /** Questions from earlier days that are asked in place of their cards. */
  readonly missed: readonly MissedQuestion[];
  /** What is left of the day's minutes. */
  readonly leftMs: number;
  /** The learner's `forgettingRatio`. */
  readonly forgetting: number;
}

export interface ReviewOptions {
  /** Stops after this many cards, not counting retries. */
  readonly maxCards?: number | undefined;
  /** An extra review has the day's minutes once more and no new cards, and doesn't wait for a weekly review. */
  readonly isExtra?: boolean;
}

export function buildReview(collection: Collection, { maxCards, isExtra }: ReviewOptions = {}): Review {
  const { entries, due, time } = isExtra ? buildQueue(collection, true) : getReviewQueue(collection);
  return {
    entries: insertRetryCards(entries.slice(0, maxCards), listCardsToRetry(collection), time.leftMs),
    missed: due.missed,
    leftMs: time.leftMs,
    forgetting: computeForgettingRatio(collection.studyRows.cardRows),
  };
}

/** What "Study more" asks: the rest of the day's queue or, if that's empty, an extra review. */
export const buildStudyMoreReview = (collection: Collection): Review =>
  buildReview(collection, { isExtra: getReviewQueue(collection).entries.length === 0 });

/** The day's review without its retries, and what it was chosen from. */
export const getReviewQueue = memoisePerCollection((collection): Queue => buildQueue(collection, false));

interface Gathered {
  readonly time: ReviewTimeBudget;
  readonly due: DueCards;
  readonly fresh: readonly string[];
}

interface Queue extends Gathered {
  readonly entries: readonly QueuedCard[];
}

function buildQueue(collection: Collection, isExtra: boolean): Queue {
  const gathered = gather(collection, isExtra);
  const groups = limit(collection, gathered);
  const entries = order(collection, groups, gathered.due.missed);
  return { ...gathered, entries };
}

/** Finds the time that's left, the due cards, and the day's share of new ones. */
function gather(collection: Collection, isExtra: boolean): Gathered {
  const time = isExtra ? getFullDayBudget(collection) : getRemainingBudget(collection);
  const due = gatherDueCards(collection, isExtra ? collection.today : getDueCutoffDay(collection), time.slots);
  const fresh = isExtra || isRestDay(collection, due) ? [] : gatherNewCards(collection, due, time.slots);
  return { time, due, fresh: fresh.filter((id) => due.missed.every(({ card }) => card !== id)) };
}

/** Cuts the learner's own cards down to their share of the time, and then all cards down to the time itself. */
function limit(collection: Collection, { time, due, fresh }: Gathered): CardGroups {
  if (!hasTimeForCard(time.leftMs)) return [];
  const { studyRows, today } = collection;
  const newOfCourse = fresh.filter((id) => !isOwnCardId(id));
  const ownRoom = countOwnCardSlots(time, due.course.length + newOfCourse.length);
  const ownDue = due.own.slice(0, ownRoom);
  const leftOut = fresh.filter(isOwnCardId).slice(ownRoom - ownDue.length);
  const gradedDays = studyRows.days.filter(({ graded, day }) => graded > 0 && !isImpossibleDay(day, today));
  const candidates = {
    due: [...due.course, ...ownDue],
    fresh: fresh.filter((id) => !leftOut.includes(id)),
    early: newOfCourse.slice(0, getEarlyCardLimit(collection)),
    isGentle: isAfterBreak(gradedDays, today),
  };
  return fillSlots(candidates, time.slots, today);
}

/** Mixes the concepts. Missed questions come first, except after a break, when the learner begins with what they still know. */
function order(collection: Collection, groups: CardGroups, missed: readonly MissedQuestion[]): readonly QueuedCard[] {
  const { studyRows, settings, today } = collection;
  const isBack = isBackFromBreak(studyRows.days, today, isWeekly(settings, today));
  const missedCards = new Set(missed.map(({ card }) => card));
  const rank = ({ card }: QueuedCard): number => Number(missedCards.has(card) === isBack);
  return interleaveGroups(groups, collection).toSorted((one, other) => rank(one) - rank(other));
}

/** A day between two weekly reviews. One that's done late keeps its new cards, even after its last due card. */
function isRestDay(collection: Collection, due: DueCards): boolean {
  const { studyRows, today } = collection;
  const dueBy = getDueCutoffDay(collection);
  const wasDue = (row: CardRow): boolean => row.reviewDay === today && (row.firstReview?.dueDay ?? today) <= dueBy;
  return dueBy < today && sumDueCards(due) === 0 && !studyRows.cardRows.some(wasDue);
}
