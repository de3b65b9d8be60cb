/** Decides which cards a review has time for. Time is measured in slots, where one slot is one card. */
import type { ReviewCard } from '#study/scheduling/next-day.ts';
import { SECONDS_PER_CARD, countCardSlots } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, getCourseCardRows, getPostponedCardRows } from './collection.ts';
import { getReviewMinutes } from './rhythm.ts';

const EASY_CARDS_AFTER_BREAK = 3;

export interface ReviewTimeBudget {
  /** The review time left today. */
  readonly leftMs: number;
  /** The number of slots in the whole day. */
  readonly totalSlots: number;
  /** The number of slots left. */
  readonly slots: number;
  /** How many course cards have been graded or postponed today. */
  readonly courseSlotsUsed: number;
}

export function createTimeBudget(leftMs: number): ReviewTimeBudget {
  return { leftMs, totalSlots: countCardSlots(leftMs), slots: countCardSlots(leftMs), courseSlotsUsed: 0 };
}

export const getFullDayBudget = ({ settings, today }: Collection): ReviewTimeBudget =>
  createTimeBudget(getReviewMinutes(settings, today) * 60_000);

/**
 * Returns the time and slots left today. A quick answer or a postponed card still uses up a whole slot, because
 * otherwise a finished review would fill up again.
 */
export function getRemainingBudget(collection: Collection): ReviewTimeBudget {
  const { studyRows, today } = collection;
  const { reviewMs = 0, graded = 0 } = studyRows.days.find(({ day }) => day === today) ?? {};
  const { leftMs: fullDayMs, totalSlots } = getFullDayBudget(collection);
  const postponedRows = getPostponedCardRows(collection);
  const cardMs = SECONDS_PER_CARD * 1000;
  return {
    leftMs: fullDayMs - reviewMs,
    totalSlots,
    slots: countCardSlots(fullDayMs - Math.max(reviewMs, graded * cardMs) - postponedRows.length * cardMs),
    courseSlotsUsed: getCourseCardRows(collection).filter((row) => row.lastDay === today || postponedRows.includes(row))
      .length,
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
  /** The new cards that go ahead of the ordinary due cards on a crowded day, instead of waiting behind them. */
  readonly earlyNewCards?: readonly string[];
  readonly startsWithEasyCards?: boolean;
}

/** Groups of cards, in the order that the review shows them. */
export type CardGroups = readonly (readonly QueuedCard[])[];

/**
 * Fills the slots with four groups, in this order: cards that the learner was sure about but got wrong, easy cards,
 * early new cards, and the rest. The most overdue cards go first, and the other new cards get any slots that are left.
 */
export function fillSlots(
  { due, newCards, earlyNewCards = [], startsWithEasyCards }: ReviewCandidates,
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
  const takeDue = (rows: readonly ReviewCard[]): readonly QueuedCard[] =>
    take(
      rows.map(({ card }) => card),
      false,
    );
  const getClampedDueDay = ({ dueDay }: ReviewCard): number => Math.min(Math.max(0, dueDay ?? 0), today);
  const sortedDue = due.toSorted((a, b) => getClampedDueDay(a) - getClampedDueDay(b));
  const ordinaryDue = sortedDue.filter((row) => !row.isSureAndWrong);
  const easyCards = startsWithEasyCards ? pickEasiestCards(ordinaryDue, today) : [];
  const priorityGroups = [takeDue(sortedDue.filter((row) => row.isSureAndWrong)), takeDue(easyCards)];
  // Retries can use up the time even if the queue fits, so a day that's over half full already counts as crowded.
  const earlyNew = 2 * ordinaryDue.length > slotsLeft ? earlyNewCards : [];
  const laterDue = ordinaryDue.filter((row) => !easyCards.includes(row));
  const laterNew = newCards.filter((id) => !earlyNew.includes(id));
  return [...priorityGroups, take(earlyNew, true), [...takeDue(laterDue), ...take(laterNew, true)]];
}

/**
 * Picks the cards that are most likely to be recalled. Whatever the model's weights, recall falls as the time since the
 * last grade divided by the stability grows, so the cards are sorted by that ratio.
 */
function pickEasiestCards(rows: readonly ReviewCard[], today: StudyDay): readonly ReviewCard[] {
  return rows
    .flatMap((row) => {
      const { memory, lastDay } = row;
      if (!memory || lastDay === null) return [];
      return {
        row,
        elapsedToStability: Math.max(0, today - lastDay) / memory.stability,
        difficulty: memory.difficulty,
      };
    })
    .sort((a, b) => a.elapsedToStability - b.elapsedToStability || a.difficulty - b.difficulty)
    .slice(0, EASY_CARDS_AFTER_BREAK)
    .map(({ row }) => row);
}
