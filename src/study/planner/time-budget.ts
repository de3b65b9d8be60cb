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
import { PROMPT_MINUTES } from './explain-prompts.ts';
import { getMaxDayMinutes } from './rhythm.ts';
import { getDayWork } from './work.ts';

export interface ReviewTimeBudget {
  /** The review time left today. */
  readonly leftMs: number;
  /** The number of slots left. */
  readonly slots: number;
  /** How many of them are left of the own cards' share. */
  readonly ownSlots: number;
  /** The time that the lessons, the practice and a prompt need, in slots. */
  readonly workSlots: number;
}

const OWN_SHARE = 1 / 2;
export const OWN_SHARE_ON_COURSE = 1 / 4;

export type Slots = Omit<ReviewTimeBudget, 'leftMs'>;

export function createTimeBudget(leftMs: number): ReviewTimeBudget {
  const slots = countCardSlots(leftMs);
  return { leftMs, slots, ownSlots: Math.ceil(OWN_SHARE * slots), workSlots: 0 };
}

/** Returns the time and slots left today. A postponed card uses up a slot, or a finished review would fill up again. */
export function getRemainingBudget(collection: Collection): ReviewTimeBudget {
  const { cards, settings, studyRows, today } = collection;
  const { isOnCourse, neededMinutes } = getDayWork(collection);
  const wholeDay = createTimeBudget(getDayBudget(collection).reviewMinutes * 60_000);
  const reviewedRows = studyRows.cardRows.filter(({ reviewDay }) => reviewDay === today);
  const usedRows = [...reviewedRows, ...getPostponedCardRows(collection)];
  const quarterSlots = countCardSlots(OWN_SHARE_ON_COURSE * getMaxDayMinutes(settings, today) * 60_000);
  const ownSlots = isOnCourse ? quarterSlots : wholeDay.ownSlots;
  return {
    leftMs: wholeDay.leftMs - getReviewMsSpent(collection),
    slots: Math.max(0, wholeDay.slots - usedRows.length),
    ownSlots: ownSlots - usedRows.filter(({ card }) => !cards.has(card)).length,
    workSlots: isOnCourse ? countCardSlots((neededMinutes + PROMPT_MINUTES) * 60_000) : 0,
  };
}

/** Returns how many of the remaining slots own cards may use: their share, or else any that nothing else needs. */
export const countOwnCardSlots = ({ slots, ownSlots, workSlots }: Slots, courseCardCount: number): number =>
  Math.max(0, Math.min(slots, ownSlots), slots - courseCardCount - workSlots);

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
 * Fills the slots with five groups, in this order: early new cards, cards that the learner was sure about but got
 * wrong, cards that were missed last time, the other due cards and the other new cards. The most overdue go first.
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
    take(earlyNewCards, true),
    takeDue((row) => row.isSureAndWrong),
    takeDue((row) => !row.isSureAndWrong && row.isMissedOnLastDay),
    takeDue((row) => !row.isSureAndWrong && !row.isMissedOnLastDay),
    take(laterNewCards, true),
  ];
}
