/**
 * The review of one deck, tag or any other filter of the list of cards. It's their share of today's review. If they have
 * none, it studies more: as in Anki, they then get the day's minutes and number of new cards for themselves. The grades
 * are ordinary ones, so Today counts them afterwards.
 */
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { countCardSlots } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, memoisePerCollection, getOwnCardRows, getPostponedCardRows } from './collection.ts';
import { listCardsToRetry, listDueCourseCards } from './due-cards.ts';
import { fillSlots } from './time-budget.ts';
import { getOpenMisses } from './missed-questions.ts';
import { listUnstartedOwnCards } from './new-cards.ts';
import { interleaveGroups, insertRetryCards } from './queue-order.ts';
import { selectDueOwnCards, iterateImportedDueDays, selectNewOwnCards } from './own-cards.ts';
import { getPlannedReviewCards } from './day-plan.ts';
import { type Review, buildReview } from './review.ts';

export interface FilteredReview extends Review {
  /** Whether the entries use up what is left of the day's new cards. */
  readonly isAtLimit: boolean;
  /** False if the entries go beyond what the day asks for. */
  readonly isShareOfToday: boolean;
}

/** `introduced` is how many of today's new cards count against this review's limit. */
export function buildFilteredReview(
  collection: Collection,
  ids: ReadonlySet<string>,
  introduced: number,
): FilteredReview {
  const { newCardsPerDay, reviewMinutesPerDay } = collection.settings;
  const { whole, retries } = candidatesOf(collection);
  const share = getPlannedReviewCards(collection).filter(({ card }) => ids.has(card));
  const isShareOfToday = share.length > 0;
  const leftMs = isShareOfToday ? whole.leftMs : reviewMinutesPerDay * 60_000;
  const mostNew = Math.max(0, newCardsPerDay - introduced);
  const entries = isShareOfToday ? share : moreCards(collection, ids, countCardSlots(leftMs), mostNew);
  return {
    entries: insertRetryCards(
      entries,
      retries.filter((id) => ids.has(id)),
      leftMs,
    ),
    missed: whole.missed.filter(({ card }) => ids.has(card)),
    leftMs,
    forgetting: whole.forgetting,
    isAtLimit: entries.filter(({ isNew }) => isNew).length >= mostNew,
    isShareOfToday,
  };
}

/** Whether a card was started today, or postponed before its first grade. */
export function isNewToday(collection: Collection, card: string): boolean {
  const row = collection.rows.get(card);
  return row?.memory === null
    ? getPostponedCardRows(collection).includes(row)
    : row?.introducedDay === collection.today;
}

/** The collection as if only these cards had schedules, so that whatever counts due cards can count a part of them. */
export function narrowCollection(collection: Collection, ids: ReadonlySet<string>): Collection {
  const { studyRows } = collection;
  const missed = getOpenMisses(collection).filter(({ card }) => ids.has(card));
  const isKept = ({ item }: MissedQuestion): boolean => missed.some((miss) => miss.item === item);
  const practice = studyRows.practice && { ...studyRows.practice, missed: studyRows.practice.missed.filter(isKept) };
  return {
    ...collection,
    rows: new Map([...collection.rows].filter(([id]) => ids.has(id))),
    ownCards: collection.ownCards.filter((id) => ids.has(id)),
    studyRows: { ...studyRows, practice },
  };
}

/** What every filter chooses from. Finding it takes several passes over all cards, which a keystroke in the search shouldn't repeat. */
const candidatesOf = memoisePerCollection((collection) => ({
  whole: buildReview(collection),
  retries: listCardsToRetry(collection),
  importedDue: [...iterateImportedDueDays(collection)].filter(([, day]) => day <= collection.today),
  unseen: new Set(listUnstartedOwnCards(collection)),
}));

function moreCards(
  collection: Collection,
  ids: ReadonlySet<string>,
  slots: number,
  mostNew: number,
): readonly QueuedCard[] {
  const { cards, settings, today } = collection;
  const { whole, importedDue, unseen } = candidatesOf(collection);
  const isFound = ({ card }: { readonly card: string }): boolean => ids.has(card);
  const imported = importedDue.filter(([id]) => ids.has(id));
  const own = selectDueOwnCards(getOwnCardRows(collection).filter(isFound), imported, today, slots);
  const due = [...listDueCourseCards(collection, whole.missed).filter(isFound), ...own.due];
  // The course decides which of its cards are ready to be introduced.
  const newOfCourse = whole.entries.flatMap(({ card, isNew }) =>
    isNew && ids.has(card) && cards.has(card) ? card : [],
  );
  const newOwn = selectNewOwnCards(
    collection,
    settings.newCardsPerDay,
    (id) => ids.has(id) && unseen.has(id),
    own.busyTexts,
  );
  const fresh = [...newOfCourse, ...newOwn].slice(0, mostNew);
  return interleaveGroups(fillSlots({ due, fresh }, slots, today), collection);
}
