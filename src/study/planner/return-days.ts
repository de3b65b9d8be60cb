/**
 * Answers when something comes back, for every screen that says so. It asks the plan about the later day, so the
 * answers hold if the learner does nothing until then.
 */
import type { CardRow } from '#study/progress/projections/rows.ts';
import { type Collection, isCurrent } from './collection.ts';
import { nextReviewDay, reviewDayOf } from './rhythm.ts';
import { askedOn, dueOn } from '#study/scheduling/next-day.ts';
import { describeDue, type StudyDay } from '#study/scheduling/study-day.ts';
import { getOpenMisses } from './missed-questions.ts';
import { importedDueDays } from './own-cards.ts';
import { isAsked, openReview } from './day-plan.ts';

/** Today's review while it's open, and otherwise the next one. */
export const upcomingReview = (collection: Collection): Collection | undefined =>
  openReview(collection) ? collection : nextReview(collection);

/** The collection on the first day after today whose review has any card, or `undefined` if none will. */
export function nextReview(collection: Collection): Collection | undefined {
  // New cards come on the next day of reviews or not at all, so no day but these two can be the first.
  const days = new Set([nextReviewDay(collection.settings, collection.today + 1), nextDueDay(collection)]);
  for (const day of [...days].filter(Number.isFinite).sort((one, other) => one - other)) {
    const review = { ...collection, today: day };
    if (openReview(review)) return review;
  }
  return undefined;
}

/** The first day after today on which a review may ask one of the started cards, or infinity if there is none. */
export function nextDueDay(collection: Collection): StudyDay {
  const { rows, settings, today } = collection;
  const [imported] = importedDueDays(collection);
  let first = imported ? reviewDayOf(settings, imported[1], today + 1) : Infinity;
  for (const row of rows.values()) {
    if (isCurrent(collection, row)) first = Math.min(first, returnDay(collection, row, today + 1) ?? Infinity);
  }
  return first;
}

/**
 * The first day, from `from` on, on which a review may ask this card. A full review can still leave it for a later one.
 * `null` if the card is new or put away.
 */
export function returnDay(collection: Collection, row: CardRow, from: StudyDay = collection.today): StudyDay | null {
  const { settings, today } = collection;
  const scheduled = dueOn(row, today);
  if (scheduled === null || row.isSuspended) return null;
  const misses = getOpenMisses(collection).filter(({ card }) => card === row.card);
  const dueDay = Math.min(scheduled, ...misses.map(({ day }) => day + 1));
  return reviewDayOf(settings, dueDay, Math.max(from, askedOn({ ...row, dueDay }, today) ?? from));
}

/** Where a started card stands, in a list: "due in 9 days". Only a card of today's review is due today. */
export function dueWords(collection: Collection, row: CardRow): string {
  if (isAsked(collection, row.card)) return 'due today';
  const day = returnDay(collection, row) ?? collection.today;
  return day > collection.today ? `due ${describeDue(day, collection.today)}` : 'waiting for its turn';
}

/** When a card that was missed or postponed is asked again: "tomorrow". `null` if no review will ask it. */
export function whenAskedAgain(collection: Collection, card: string): string | null {
  const { rows, settings, today } = collection;
  const row = rows.get(card);
  if (!row || row.isSuspended) return null;
  const day = returnDay(collection, row, today + 1) ?? nextReviewDay(settings, today + 1);
  return isAsked({ ...collection, today: day }, card) ? describeDue(day, today) : LATER;
}

/** The same for several cards. They get a day only if they all come on it. */
export function whenAllAskedAgain(collection: Collection, cards: readonly string[]): string | null {
  const [first = null, ...others] = new Set(cards.map((card) => whenAskedAgain(collection, card)));
  return others.length === 0 ? first : 'in later reviews';
}

/** When a question that is missed now comes back. The miss may still be on its way into the log. */
export function whenMissReturns(collection: Collection, card: string): string | null {
  const { studyRows, rows, settings, today } = collection;
  const isLogged = studyRows.practice?.missed.some((missed) => missed.card === card && missed.day === today);
  if (isLogged || rows.get(card)?.isSuspended) return whenAskedAgain(collection, card);
  return describeDue(nextReviewDay(settings, today + 1), today);
}

/** For a card that has to wait until there is room for it. */
const LATER = 'in a later review';
