/**
 * Answers when something comes back, for every screen that says so. It asks the queue about the later day, so the
 * answers hold if the learner does nothing until then.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { majorOf } from '#content/revision.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import { nextReviewDay, reviewDayOf } from '#progress/planning/weekly-review.ts';
import { askedOn, dueOn } from '#scheduling/next-day.ts';
import { describeDue, type StudyDay } from '#scheduling/study-day.ts';
import { returningQuestions } from './missed-questions.ts';
import { importedDueDays } from './own-deck.ts';
import { isAsked, openReview } from './planned-day.ts';
import { queueOfDay, type TodaysQueue } from './todays-queue.ts';

/** The whole queue of today or of a later day, whichever part of the cards `queue` has. */
export const queueOn = ({ deck, studyRows }: TodaysQueue, day: StudyDay): TodaysQueue =>
  queueOfDay(deck, studyRows, day);

/** Today's review while it's open, and otherwise the next one. */
export const upcomingReview = (queue: TodaysQueue): TodaysQueue | undefined =>
  openReview(queue) ? queue : nextReview(queue);

/** The first review after today that has any card, or `undefined` if none will. */
export function nextReview(queue: TodaysQueue): TodaysQueue | undefined {
  // New cards come on the next day of reviews or not at all, so no day but these two can be the first.
  const days = new Set([nextReviewDay(queue.settings, queue.today + 1), nextDueDay(queue)]);
  for (const day of [...days].filter(Number.isFinite).sort((one, other) => one - other)) {
    const review = queueOn(queue, day);
    if (openReview(review)) return review;
  }
  return undefined;
}

/** The first day after today on which a review may ask one of the started cards, or infinity if there is none. */
export function nextDueDay(queue: TodaysQueue): StudyDay {
  const { rows, cards, settings, today } = queue;
  const [imported] = importedDueDays(queue);
  let first = imported ? reviewDayOf(settings, imported[1], today + 1) : Infinity;
  for (const row of rows.values()) {
    const card = cards.get(row.card);
    const isCurrent = card ? row.major === majorOf(card) : isOwnCardId(row.card);
    if (isCurrent) first = Math.min(first, returnDay(queue, row, today + 1) ?? Infinity);
  }
  return first;
}

/**
 * The first day, from `from` on, on which a review may ask this card. A full review can still leave it for a later one.
 * `null` if the card is new or put away.
 */
export function returnDay(queue: TodaysQueue, row: CardRow, from: StudyDay = queue.today): StudyDay | null {
  const { settings, studyRows, rows, today } = queue;
  const scheduled = dueOn(row, today);
  if (scheduled === null || row.isSuspended) return null;
  const ofCard = studyRows.practice?.missed.filter(({ card }) => card === row.card) ?? [];
  const dueDay = Math.min(scheduled, ...returningQuestions(ofCard, rows, today + 1).map(({ day }) => day + 1));
  return reviewDayOf(settings, dueDay, Math.max(from, askedOn({ ...row, dueDay }, today) ?? from));
}

/** Where a started card stands, in a list: "due in 9 days". Only a card of today's review is due today. */
export function dueWords(queue: TodaysQueue, row: CardRow): string {
  if (isAsked(queue, row.card)) return 'due today';
  const day = returnDay(queue, row) ?? queue.today;
  return day > queue.today ? `due ${describeDue(day, queue.today)}` : 'waiting for its turn';
}

/** When a card that was missed or postponed is asked again: "tomorrow". `null` if no review will ask it. */
export function whenAskedAgain(queue: TodaysQueue, card: string): string | null {
  const { rows, settings, today } = queue;
  const row = rows.get(card);
  if (!row || row.isSuspended) return null;
  const day = returnDay(queue, row, today + 1) ?? nextReviewDay(settings, today + 1);
  return isAsked(queueOn(queue, day), card) ? describeDue(day, today) : LATER;
}

/** The same for several cards. They get a day only if they all come on it. */
export function whenAllAskedAgain(queue: TodaysQueue, cards: readonly string[]): string | null {
  const [first = null, ...others] = new Set(cards.map((card) => whenAskedAgain(queue, card)));
  return others.length === 0 ? first : 'in later reviews';
}

/** When a question that is missed now comes back. The miss may still be on its way into the log. */
export function whenMissReturns(queue: TodaysQueue, card: string): string | null {
  const { studyRows, rows, settings, today } = queue;
  const isLogged = studyRows.practice?.missed.some((missed) => missed.card === card && missed.day === today);
  if (isLogged || rows.get(card)?.isSuspended) return whenAskedAgain(queue, card);
  return describeDue(nextReviewDay(settings, today + 1), today);
}

/** For a card that has to wait until there is room for it. */
const LATER = 'in a later review';
