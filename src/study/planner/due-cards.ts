/** Gathers the cards that are due, including those whose missed questions come back. */
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { type ReviewCard, isBuried, isDueBy, isDueOn } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, isCardRowCurrent, getOwnCardRows } from './collection.ts';
import { getDueMisses } from './missed-questions.ts';
import { selectDueOwnCards, iterateImportedDueDays } from './own-cards.ts';
import { getLastReviewDay } from './rhythm.ts';

export interface DueCards {
  /** In teaching order. */
  readonly course: readonly ReviewCard[];
  /** The most urgent first. */
  readonly own: readonly ReviewCard[];
  /** How many own cards are due, including those that wait for a weekly review. */
  readonly ownCount: number;
  /** The own texts that have already had a card today, or have one due. */
  readonly busyTexts: ReadonlySet<string>;
  readonly missed: readonly MissedQuestion[];
}

/** Cards that became due after this day wait for the next weekly review. It's today for a daily learner. */
export const getDueCutoffDay = ({ settings, today }: Collection): StudyDay => getLastReviewDay(settings, today);

/** An imported backlog can be huge, so it only fills the own cards up to `mostOwn`. */
export function gatherDueCards(
  collection: Collection,
  dueBy: StudyDay,
  mostOwn: number,
  missed = getDueMisses(collection, dueBy),
): DueCards {
  const { today } = collection;
  const { due, busyTexts } = selectDueOwnCards(
    getOwnCardRows(collection),
    iterateImportedDueDays(collection),
    today,
    mostOwn,
  );
  const isInTime = (row: ReviewCard): boolean => isDueBy(row, dueBy, today);
  return {
    course: listDueCourseCards(collection, missed).filter(isInTime),
    own: due.filter(isInTime),
    ownCount: due.length,
    busyTexts,
    missed,
  };
}

export const sumDueCards = ({ course, own }: DueCards): number => course.length + own.length;

/** Ignores the daily limit, and so goes through a whole imported backlog. The way to the first card doesn't call it. */
export const countDueCards = (collection: Collection, dueBy = getDueCutoffDay(collection)): number =>
  sumDueCards(gatherDueCards(collection, dueBy, Infinity, getDueMisses(collection, getDueCutoffDay(collection))));

/**
 * A missed question's card is due whatever its schedule says, and even if it has none. It counts as the longest overdue,
 * so that a full review doesn't leave it out.
 */
export function listDueCourseCards(collection: Collection, missed: readonly MissedQuestion[]): readonly ReviewCard[] {
  const { deck, rows, today } = collection;
  return deck.cards.flatMap(({ id }) => {
    const row = rows.get(id);
    if (missed.some(({ card }) => card === id)) return { ...unstartedCard, ...row, card: id, dueDay: 0 };
    return row && isCardRowCurrent(collection, row) && isDueOn(row, today) ? row : [];
  });
}

const unstartedCard = { memory: null, lastDay: null, buriedUntil: null, isSureAndWrong: false, isSuspended: false };

/** Again promises that a card returns soon, even if the learner leaves the review in between. */
export function listCardsToRetry(collection: Collection): readonly string[] {
  const { rows, today } = collection;
  return [...rows.values()]
    .filter((row) => row.reviewDay === today && row.isToRetry && !row.isSuspended && !isBuried(row.buriedUntil, today))
    .filter((row) => isCardRowCurrent(collection, row))
    .map(({ card }) => card);
}
