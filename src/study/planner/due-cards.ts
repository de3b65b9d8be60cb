/** Gathers the cards that are due, including cards with a missed question to ask again. */
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { type ReviewCard, isBuried, isDueBy, isDueOn } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, isCardRowCurrent, getOwnCardRows } from './collection.ts';
import { getDueMisses } from './missed-questions.ts';
import { selectDueOwnCards, iterateImportedDueDays } from './own-cards.ts';
import { getLastReviewDay } from './rhythm.ts';

export interface DueCards {
  /** The course's due cards, in teaching order. */
  readonly course: readonly ReviewCard[];
  /** The learner's own due cards: those studied here first, then imported ones. */
  readonly own: readonly ReviewCard[];
  /** The length of `own` plus the own cards that are waiting for the next weekly review. */
  readonly ownCount: number;
  /**
   * One of the learner's card texts can produce several cards (siblings), but only one is shown per day. These are the
   * keys of the texts that already have a card due, graded or postponed today.
   */
  readonly usedTextKeys: ReadonlySet<string>;
  /** The missed questions to ask again. Their cards are in `course`. */
  readonly missed: readonly MissedQuestion[];
}

/** Cards that became due after this day wait for the next weekly review. With daily reviews, it's today. */
export const getDueCutoffDay = ({ settings, today }: Collection): StudyDay => getLastReviewDay(settings, today);

/**
 * Returns the cards that can be reviewed today and were due on or before `cutoffDay`. An imported backlog can be huge,
 * so imported cards are only added while there are fewer than `backlogFillLimit` own cards.
 */
export function gatherDueCards(
  collection: Collection,
  cutoffDay: StudyDay,
  backlogFillLimit: number,
  missed = getDueMisses(collection, cutoffDay),
): DueCards {
  const { today } = collection;
  const { due: dueOwnCards, usedTextKeys } = selectDueOwnCards(
    getOwnCardRows(collection),
    iterateImportedDueDays(collection),
    today,
    backlogFillLimit,
  );
  const isDueByCutoff = (row: ReviewCard): boolean => isDueBy(row, cutoffDay, today);
  return {
    course: listDueCourseCards(collection, missed).filter(isDueByCutoff),
    own: dueOwnCards.filter(isDueByCutoff),
    ownCount: dueOwnCards.length,
    usedTextKeys,
    missed,
  };
}

export const sumDueCards = ({ course, own }: DueCards): number => course.length + own.length;

/**
 * Counts the cards due by `cutoffDay`, regardless of the daily limit. Missed questions always use `getDueCutoffDay`
 * instead. This scans the whole imported backlog, so it's too slow to call before showing the first card.
 */
export const countDueCards = (collection: Collection, cutoffDay = getDueCutoffDay(collection)): number =>
  sumDueCards(gatherDueCards(collection, cutoffDay, Infinity, getDueMisses(collection, getDueCutoffDay(collection))));

/**
 * Returns the course's due cards in teaching order. A card with a missed question is due whatever its schedule says,
 * even if it has never been started. That card counts as the most overdue of the misses.
 */
export function listDueCourseCards(collection: Collection, missed: readonly MissedQuestion[]): readonly ReviewCard[] {
  const { deck, rows, today } = collection;
  return deck.cards.flatMap(({ id }) => {
    const row = rows.get(id);
    if (missed.some(({ card }) => card === id)) {
      return { ...unstartedCardDefaults, ...row, card: id, dueDay: 0, isMissedOnLastDay: true };
    }
    return row && isCardRowCurrent(collection, row) && isDueOn(row, today) ? row : [];
  });
}

/** Fills in the row of a card that has a missed question but no row of its own yet. */
const unstartedCardDefaults = {
  memory: null,
  lastDay: null,
  buriedUntil: null,
  isSureAndWrong: false,
  isSuspended: false,
};

/**
 * Returns the IDs of the cards whose last review grade today was Again, unless they've since been suspended or
 * postponed. That grade promises that the card will return soon, even if the learner leaves the review in between.
 */
export function listCardsToRetry(collection: Collection): readonly string[] {
  const { rows, today } = collection;
  return [...rows.values()]
    .filter((row) => row.reviewDay === today && row.isToRetry && !row.isSuspended && !isBuried(row.buriedUntil, today))
    .filter((row) => isCardRowCurrent(collection, row))
    .map(({ card }) => card);
}
