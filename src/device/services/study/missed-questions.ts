/** Keeps the promise that a missed question comes back the next day. It is asked in the review, in place of its card. */
import type { CardRow, MissedQuestion } from '#progress/projections/rows.ts';
import { isBuried } from '#scheduling/next-day.ts';
import type { QueuedCard } from '#scheduling/queue.ts';
import type { StudyDay } from '#scheduling/study-day.ts';

/**
 * The questions that were missed before today, and whose cards have not been known at the first try on a later day. A review
 * only logs the card's grade, so Again counts as another miss, and `day` is that of the latest.
 */
export function returningQuestions(
  missed: readonly MissedQuestion[],
  rows: ReadonlyMap<string, CardRow>,
  today: StudyDay,
): readonly MissedQuestion[] {
  return missed.flatMap((question) => {
    const row = rows.get(question.card);
    if (!row || row.isSuspended || isBuried(row.buriedUntil, today) || row.knownDay > question.day) return [];
    const day = Math.max(question.day, row.lastDay ?? Infinity);
    return day < today ? { ...question, day } : [];
  });
}

/**
 * Adds the cards of returning questions to the due ones, even if a later grade on the day of the miss has postponed
 * them. They count as the longest overdue, so that a full review does not leave them out.
 */
export function withReturning(
  due: readonly CardRow[],
  returning: ReadonlySet<string>,
  rows: ReadonlyMap<string, CardRow>,
): readonly CardRow[] {
  const overdue = [...returning].flatMap((card) => rows.get(card) ?? []).map((row) => ({ ...row, dueDay: 0 }));
  return [...overdue, ...due.filter(({ card }) => !returning.has(card))];
}

/** Missed questions come first, except after a pause, when the learner begins with what they still know. */
export function withReturningPlaced(
  queue: readonly QueuedCard[],
  returning: ReadonlySet<string>,
  isAfterPause: boolean,
): readonly QueuedCard[] {
  const isLate = ({ card }: QueuedCard): number => Number(returning.has(card) === isAfterPause);
  return queue.toSorted((one, other) => isLate(one) - isLate(other));
}
