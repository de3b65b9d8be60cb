/**
 * Works out when a card or question will come back, for every screen that shows this. It runs the planner for the
 * future day, so the results assume that the learner does nothing until then.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { type Collection, isCardRowCurrent } from './collection.ts';
import { getCardReviewDay, getPlannedReviewDay, isDayOff } from './days-off.ts';
import { getNextShowDay, getEffectiveDueDay } from '#study/scheduling/next-day.ts';
import { describeDue, type StudyDay } from '#study/scheduling/study-day.ts';
import { findNextPromptDay } from './explain-prompts.ts';
import { getOpenMisses } from './missed-questions.ts';
import { iterateImportedDueDays } from './own-cards.ts';
import { isInPlannedReview, findOpenReviewTask, getPlannedReviewCards } from './day-plan.ts';
import { getNextReviewDay } from './rhythm.ts';

/** Whether the day's review is open and the learner is asked to do it. On a day off, that takes one of their own cards. */
export const isReviewExpected = (collection: Collection): boolean =>
  isDayOff(collection.settings, collection.today)
    ? getPlannedReviewCards(collection).some(({ card }) => isOwnCardId(card))
    : findOpenReviewTask(collection) !== undefined;

/** Returns the collection for today if its review is expected, or else for the next review's day. */
export const findUpcomingReview = (collection: Collection): Collection | undefined =>
  isReviewExpected(collection) ? collection : findNextReview(collection);

/** Returns the collection with `today` set to the next day that has a review, or `undefined` if there won't be one. */
export function findNextReview(collection: Collection): Collection | undefined {
  const promptDay = findNextPromptDay(collection);
  // New cards appear on the next review day or not at all, so only that day and the next due days need checking.
  const candidateDays = new Set([
    getNextReviewDay(collection.settings, collection.today + 1),
    getPlannedReviewDay(collection.settings, collection.today + 1),
    findNextDueDay(collection),
    ...(Number.isFinite(promptDay) ? [getPlannedReviewDay(collection.settings, promptDay)] : []),
  ]);
  for (const day of [...candidateDays].filter(Number.isFinite).sort((a, b) => a - b)) {
    const futureCollection = { ...collection, today: day };
    if (isReviewExpected(futureCollection)) return futureCollection;
  }
  return undefined;
}

/**
 * Returns the first day after today on which a review could include a started card, or `Infinity` if there isn't one.
 */
export function findNextDueDay(collection: Collection): StudyDay {
  const { rows, settings, today } = collection;
  const [firstImported] = iterateImportedDueDays(collection);
  // `firstImported` is `[cardId, dueDay]`.
  let earliestDay = firstImported ? getCardReviewDay(settings, ...firstImported, today + 1) : Infinity;
  for (const row of rows.values()) {
    if (isCardRowCurrent(collection, row)) {
      earliestDay = Math.min(earliestDay, findCardReturnDay(collection, row, today + 1) ?? Infinity);
    }
  }
  return earliestDay;
}

/**
 * Returns the first day, on or after `fromDay`, on which a review could include this card. If that review is full, the
 * card may still be left for a later one. Returns `null` if the card is new or suspended.
 */
export function findCardReturnDay(
  collection: Collection,
  row: CardRow,
  fromDay: StudyDay = collection.today,
): StudyDay | null {
  const { settings, today } = collection;
  const scheduledDay = getEffectiveDueDay(row, today);
  if (scheduledDay === null || row.isSuspended) return null;
  const misses = getOpenMisses(collection).filter(({ card }) => card === row.card);
  // A missed question brings its card back the next day, even if the card isn't due.
  const dueDay = Math.min(scheduledDay, ...misses.map(({ day }) => day + 1));
  const showDay = getNextShowDay({ ...row, dueDay }, today) ?? fromDay;
  return getCardReviewDay(settings, row.card, dueDay, Math.max(fromDay, showDay));
}

/**
 * Describes a started card's status for a list, such as "due in 9 days". It's only "due today" if it's in today's
 * review.
 */
export function describeDueStatus(collection: Collection, row: CardRow): string {
  if (isInPlannedReview(collection, row.card)) return 'due today';
  const day = findCardReturnDay(collection, row) ?? collection.today;
  return day > collection.today ? `due ${describeDue(day, collection.today)}` : 'waiting for its turn';
}

/**
 * Describes when a missed or postponed card will come back, such as "tomorrow". Returns `null` if the card is suspended
 * or has no row.
 */
export function describeCardReturn(collection: Collection, cardId: string): string | null {
  const { rows, settings, today } = collection;
  const row = rows.get(cardId);
  if (!row || row.isSuspended) return null;
  const day = findCardReturnDay(collection, row, today + 1) ?? getCardReviewDay(settings, cardId, today + 1);
  return isInPlannedReview({ ...collection, today: day }, cardId) ? describeDue(day, today) : LATER_REVIEW_TEXT;
}

/** Describes when a question that has just been missed will come back. The miss may not have been logged yet. */
export function describeMissedQuestionReturn(collection: Collection, cardId: string): string | null {
  const { studyRows, rows, settings, today } = collection;
  const isLogged = studyRows.practice?.missed.some((miss) => miss.card === cardId && miss.day === today);
  if (isLogged || rows.get(cardId)?.isSuspended) return describeCardReturn(collection, cardId);
  return describeDue(getPlannedReviewDay(settings, today + 1), today);
}

/** Shown for a card that has to wait until a review has room for it. */
export const LATER_REVIEW_TEXT = 'in a later review';
