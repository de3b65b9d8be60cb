/**
 * Decides which cards a review has time for. Each card takes one *slot*, however often it's asked, and each answer
 * takes the time that it really took. A running review counts the same way, so reopening it changes nothing.
 */
import type { ReviewCard } from '#study/scheduling/next-day.ts';
import { countCardSlots } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, getPostponedCardRows } from './collection.ts';
import { getDayBudget, getReviewMsSpent } from './day-budget.ts';

export interface ReviewTimeBudget {
  /** The review time left today. */
  readonly leftMs: number;
  /** The number of slots in the whole day. */
  readonly totalSlots: number;
  /** The number of slots left. */
  readonly slots: number;
  /** How many course cards have been reviewed or postponed today. */
  readonly courseSlotsUsed: number;
}

export function createTimeBudget(leftMs: number): ReviewTimeBudget {
  return { leftMs, totalSlots: countCardSlots(leftMs), slots: countCardSlots(leftMs), courseSlotsUsed: 0 };
}

/** Returns the time and slots left today. A postponed card uses up a slot, or a finished review would fill up again. */
export function getRemainingBudget(collection: Collection): ReviewTimeBudget {
  const { cards, studyRows, today } = collection;
  const { leftMs, totalSlots } = createTimeBudget(getDayBudget(collection).reviewMinutes * 60_000);
  const reviewedRows = studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today);
  const usedRows = [...reviewedRows, ...getPostponedCardRows(collection)];
  return {
    leftMs: leftMs - getReviewMsSpent(collection),
    totalSlots,
    slots: Math.max(0, totalSlots - usedRows.length),
    courseSlotsUsed: usedRows.filter(({ card }) => cards.has(card)).length,
  };
}

/**
 * Returns how many of the remaining slots own cards may use. Half of the day's slots are reserved for course cards,
 * however many own cards are waiting, but own cards get any that the course doesn't need.
 */
export const countOwnCardSlots = (
  { totalSlots, slots, courseSlotsUsed }: ReviewTimeBudget,
  waitingCourseCards: number,
): number =>
  Math.max(0, slots - Math.min(waitingCourseCards, Math.max(0, Math.floor(totalSlots / 2) - courseSlotsUsed)));

export interface ReviewCandidates {
  readonly due: readonly ReviewCard[];
  /** The IDs of the new cards. */
  readonly newCards: readonly string[];
  /** The new cards that go ahead of the due cards, instead of waiting behind them. */
  readonly earlyNewCards?: readonly string[];
}

/** Groups of cards, in the order that the review shows them. */
export type CardGroups = readonly (readonly QueuedCard[])[];

/**
 * Fills the slots with four groups, in this order: cards that the learner was sure about but got wrong, early new
 * cards, cards that were missed last time, and the rest. The most overdue cards go first, and the other new cards get
 * any slots that are left.
 */
export function fillSlots(
  { due, newCards, earlyNewCards = [] }: ReviewCandidates,
  slots: number,
  today: StudyDay,
): CardGroups {
  let slotsLeft = slots;
  // Each call uses up slots, so the order of the calls below sets the priority.
  const take = (cardIds: readonly string[], isNew: boolean): readonly QueuedCard[] => {
    const entries = cardIds.slice(0, slotsLeft).map((card) => ({ card, isNew }));
    slotsLeft -= entries.length;
    return entries;
  };
  const getClampedDueDay = ({ dueDay }: ReviewCard): number => Math.min(Math.max(0, dueDay ?? 0), today);
  const sortedDue = due.toSorted((a, b) => getClampedDueDay(a) - getClampedDueDay(b));
  const takeDue = (isInGroup: (row: ReviewCard) => boolean): readonly QueuedCard[] =>
    take(
      sortedDue.filter(isInGroup).map(({ card }) => card),
      false,
    );
  const laterNewCards = newCards.filter((id) => !earlyNewCards.includes(id));
  return [
    takeDue((row) => row.isSureAndWrong),
    take(earlyNewCards, true),
    takeDue((row) => !row.isSureAndWrong && row.isMissedOnLastDay),
    [...takeDue((row) => !row.isSureAndWrong && !row.isMissedOnLastDay), ...take(laterNewCards, true)],
  ];
}
