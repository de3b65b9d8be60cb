/**
 * Answers when something comes back, for every screen that says so. It asks the plan about the later day, so the
 * answers hold if the learner does nothing until then.
 */
import type { CardRow } from '#study/progress/projections/rows.ts';
import { type Collection, isCardRowCurrent } from './collection.ts';
import { getNextReviewDay, getReviewDayForDueDay } from './rhythm.ts';
import { getNextShowDay, getEffectiveDueDay } from '#study/scheduling/next-day.ts';
import { describeDue, type StudyDay } from '#study/scheduling/study-day.ts';
import { getOpenMisses } from './missed-questions.ts';
import { iterateImportedDueDays } from './own-cards.ts';
import { isInPlannedReview, findOpenReviewTask } from './day-plan.ts';

/** Today's review while it's open, and otherwise the next one. */
export const findUpcomingReview = (collection: Collection): Collection | undefined =>
  findOpenReviewTask(collection) ? collection : findNextReview(collection);

/** The collection on the first day after today whose review has any card, or `undefined` if none will. */
export function findNextReview(collection: Collection): Collection | undefined {
  // New cards come on the next day of reviews or not at all, so no day but these two can be the first.
  const days = new Set([getNextReviewDay(collection.settings, collection.today + 1), findNextDueDay(collection)]);
  for (const day of [...days].filter(Number.isFinite).sort((one, other) => one - other)) {
    const review = { ...collection, today: day };
    if (findOpenReviewTask(review)) return review;
  }
  return undefined;
}

/** The first day after today on which a review may ask one of the started cards, or infinity if there is none. */
export function findNextDueDay(collection: Collection): StudyDay {
  const { rows, settings, today } = collection;
  const [imported] = iterateImportedDueDays(collection);
  let first = imported ? getReviewDayForDueDay(settings, imported[1], today + 1) : Infinity;
  for (const row of rows.values()) {
    if (isCardRowCurrent(collection, row))
      first = Math.min(first, findCardReturnDay(collection, row, today + 1) ?? Infinity);
  }
  return first;
}

/**
 * The first day, from `from` on, on which a review may ask this card. A full review can still leave it for a later one.
 * `null` if the card is new or put away.
 */
export function findCardReturnDay(
  collection: Collection,
  row: CardRow,
  from: StudyDay = collection.today,
): StudyDay | null {
  const { settings, today } = collection;
  const scheduled = getEffectiveDueDay(row, today);
  if (scheduled === null || row.isSuspended) return null;
  const misses = getOpenMisses(collection).filter(({ card }) => card === row.card);
  const dueDay = Math.min(scheduled, ...misses.map(({ day }) => day + 1));
  return getReviewDayForDueDay(settings, dueDay, Math.max(from, getNextShowDay({ ...row, dueDay }, today) ?? from));
}

/** Where a started card stands, in a list: "due in 9 days". Only a card of today's review is due today. */
export function describeDueStatus(collection: Collection, row: CardRow): string {
  if (isInPlannedReview(collection, row.card)) return 'due today';
  const day = findCardReturnDay(collection, row) ?? collection.today;
  return day > collection.today ? `due ${describeDue(day, collection.today)}` : 'waiting for its turn';
}

/** When a card that was missed or postponed is asked again: "tomorrow". `null` if no review will ask it. */
export function describeCardReturn(collection: Collection, card: string): string | null {
  const { rows, settings, today } = collection;
  const row = rows.get(card);
  if (!row || row.isSuspended) return null;
  const day = findCardReturnDay(collection, row, today + 1) ?? getNextReviewDay(settings, today + 1);
  return isInPlannedReview({ ...collection, today: day }, card) ? describeDue(day, today) : LATER;
}

/** The same for several cards. They get a day only if they all come on it. */
export function describeAllCardsReturn(collection: Collection, cards: readonly string[]): string | null {
  const [first = null, ...others] = new Set(cards.map((card) => describeCardReturn(collection, card)));
  return others.length === 0 ? first : 'in later reviews';
}

/** When a question that is missed now comes back. The miss may still be on its way into the log. */
export function describeMissedQuestionReturn(collection: Collection, card: string): string | null {
  const { studyRows, rows, settings, today } = collection;
  const isLogged = studyRows.practice?.missed.some((missed) => missed.card === card && missed.day === today);
  if (isLogged || rows.get(card)?.isSuspended) return describeCardReturn(collection, card);
  return describeDue(getNextReviewDay(settings, today + 1), today);
}

/** For a card that has to wait until there is room for it. */
const LATER = 'in a later review';
