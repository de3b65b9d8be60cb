/** Decides which cards a review has time for. Time is counted in slots, each of which is one card. */
import type { ReviewCard } from '#study/scheduling/next-day.ts';
import { SECONDS_PER_CARD, countCardSlots } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, getCourseCardRows, getPostponedCardRows } from './collection.ts';
import { getReviewMinutes } from './rhythm.ts';

const EASY_CARDS_AFTER_PAUSE = 3;

export interface ReviewTimeBudget {
  /** What is left of the day's minutes. */
  readonly leftMs: number;
  /** The slots of the whole day, those that are left, and those that the course's cards have used. */
  readonly totalSlots: number;
  readonly slots: number;
  readonly courseSlotsUsed: number;
}

export function createTimeBudget(leftMs: number): ReviewTimeBudget {
  return { leftMs, totalSlots: countCardSlots(leftMs), slots: countCardSlots(leftMs), courseSlotsUsed: 0 };
}

export const getFullDayBudget = ({ settings, today }: Collection): ReviewTimeBudget =>
  createTimeBudget(getReviewMinutes(settings, today) * 60_000);

/** Neither a quick answer nor a postponed card makes room for another card, or a finished review would fill up again. */
export function getRemainingBudget(collection: Collection): ReviewTimeBudget {
  const { studyRows, today } = collection;
  const { reviewMs = 0, graded = 0 } = studyRows.days.find(({ day }) => day === today) ?? {};
  const { leftMs, totalSlots } = getFullDayBudget(collection);
  const postponed = getPostponedCardRows(collection);
  const cardMs = SECONDS_PER_CARD * 1000;
  return {
    leftMs: leftMs - reviewMs,
    totalSlots,
    slots: countCardSlots(leftMs - Math.max(reviewMs, graded * cardMs) - postponed.length * cardMs),
    courseSlotsUsed: getCourseCardRows(collection).filter((row) => row.lastDay === today || postponed.includes(row))
      .length,
  };
}

/** The course keeps half of the day however many own cards wait, and they get whatever it doesn't need. */
export const countOwnCardSlots = (
  { totalSlots, slots, courseSlotsUsed }: ReviewTimeBudget,
  courseWaiting: number,
): number => Math.max(0, slots - Math.min(courseWaiting, Math.max(0, Math.floor(totalSlots / 2) - courseSlotsUsed)));

export interface ReviewCandidates {
  readonly due: readonly ReviewCard[];
  readonly fresh: readonly string[];
  /** The new cards that go first on a crowded day, instead of waiting behind the due ones. */
  readonly early?: readonly string[];
  /** Whether the review should begin with a few easy cards. */
  readonly isGentle?: boolean;
}

/** A review asks one group after the other. */
export type CardGroups = readonly (readonly QueuedCard[])[];

/**
 * Fills the slots with four groups in turn: the cards that the learner was sure about but got wrong, the easy cards, the
 * early new cards, and the rest. The cards that have been due longest go first, and new cards get the slots that are left.
 */
export function fillSlots(
  { due, fresh, early = [], isGentle }: ReviewCandidates,
  slots: number,
  today: StudyDay,
): CardGroups {
  let room = slots;
  const take = (cards: readonly string[], isNew: boolean): readonly QueuedCard[] => {
    const taken = cards.slice(0, room).map((card) => ({ card, isNew }));
    room -= taken.length;
    return taken;
  };
  const takeDue = (rows: readonly ReviewCard[]): readonly QueuedCard[] =>
    take(
      rows.map(({ card }) => card),
      false,
    );
  const since = ({ dueDay }: ReviewCard): number => Math.min(Math.max(0, dueDay ?? 0), today);
  const sorted = due.toSorted((one, other) => since(one) - since(other));
  const others = sorted.filter((row) => !row.isSureAndWrong);
  const easy = isGentle ? easiest(others, today) : [];
  const first = [takeDue(sorted.filter((row) => row.isSureAndWrong)), takeDue(easy)];
  // Retries can use up the time before the end of a queue that fits, so half full already counts as crowded.
  const ahead = 2 * others.length > room ? early : [];
  const laterDue = others.filter((row) => !easy.includes(row));
  const laterNew = fresh.filter((id) => !ahead.includes(id));
  return [...first, take(ahead, true), [...takeDue(laterDue), ...take(laterNew, true)]];
}

/** Whatever the model's weights, recall falls with the time since the last grade divided by stability, so this compares that. */
function easiest(rows: readonly ReviewCard[], today: StudyDay): readonly ReviewCard[] {
  return rows
    .flatMap((row) => {
      const { memory, lastDay } = row;
      if (!memory || lastDay === null) return [];
      return { row, faded: Math.max(0, today - lastDay) / memory.stability, difficulty: memory.difficulty };
    })
    .sort((one, other) => one.faded - other.faded || one.difficulty - other.difficulty)
    .slice(0, EASY_CARDS_AFTER_PAUSE)
    .map(({ row }) => row);
}
