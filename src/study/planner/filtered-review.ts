/**
 * Builds the review for one deck, tag or other filter on the card list. Normally, that's the part of today's review
 * that matches the filter. If none of the matching cards is in today's review, they're offered as extra study, with
 * their own time and new-card limits, as in Anki. Grades from extra study are recorded as usual, and count towards the
 * totals on the Today screen.
 */
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { countCardSlots } from '#study/scheduling/review-time.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { type Collection, memoisePerCollection, getOwnCardRows, getPostponedCardRows } from './collection.ts';
import { listCardsToRetry, listDueCourseCards } from './due-cards.ts';
import { fillSlots } from './time-budget.ts';
import { getOpenMisses } from './missed-questions.ts';
import { isLimitedCard, listAvailableCards, listUnstartedOwnCards } from './new-cards.ts';
import { interleaveGroups, insertRetryCards } from './queue-order.ts';
import { selectDueOwnCards, iterateImportedDueDays, selectNewOwnCards } from './own-cards.ts';
import { getPlannedReviewCards } from './day-plan.ts';
import { type Review, buildReview } from './review.ts';

export interface FilteredReview extends Review {
  /** Whether the entries use up the rest of the day's new-card limit. */
  readonly reachesNewCardLimit: boolean;
  /** True if the entries are part of today's planned review, and false if they're extra study. */
  readonly isPartOfTodaysReview: boolean;
}

/**
 * Returns the review for the cards that match the filter (`cardIds`). `introducedCount` is how much of this review's
 * new-card limit has already been used today.
 */
export function buildFilteredReview(
  collection: Collection,
  cardIds: ReadonlySet<string>,
  introducedCount: number,
): FilteredReview {
  const { newCardsPerDay, minutesPerDay } = collection.settings;
  const { fullReview, retries } = getCandidates(collection);
  const plannedEntries = getPlannedReviewCards(collection).filter(({ card }) => cardIds.has(card));
  const isPartOfTodaysReview = plannedEntries.length > 0;
  const leftMs = isPartOfTodaysReview ? fullReview.leftMs : minutesPerDay * 60_000;
  const maxNewCards = Math.max(0, newCardsPerDay - introducedCount);
  const entries = isPartOfTodaysReview
    ? plannedEntries
    : selectExtraCards(collection, cardIds, countCardSlots(leftMs), maxNewCards);
  return {
    entries: insertRetryCards(
      entries,
      retries.filter((id) => cardIds.has(id)),
      leftMs,
    ),
    missed: fullReview.missed.filter(({ card }) => cardIds.has(card)),
    leftMs,
    forgetting: fullReview.forgetting,
    reachesNewCardLimit:
      entries.filter(({ card, isNew }) => isNew && isLimitedCard(collection, card)).length >= maxNewCards,
    isPartOfTodaysReview,
  };
}

/** Whether a card has used some of today's new-card limit: it was started, or postponed before its first grade. */
export function isNewToday(collection: Collection, cardId: string): boolean {
  if (!isLimitedCard(collection, cardId)) return false;
  const row = collection.rows.get(cardId);
  return row?.memory === null
    ? getPostponedCardRows(collection).includes(row)
    : row?.introducedDay === collection.today;
}

/**
 * Returns a copy of the collection with `rows`, `ownCardIds` and the missed questions restricted to `cardIds`, for
 * counting the due cards in a subset. `studyRows.cardRows` stays complete.
 */
export function narrowCollection(collection: Collection, cardIds: ReadonlySet<string>): Collection {
  const { studyRows } = collection;
  const matchingMisses = getOpenMisses(collection).filter(({ card }) => cardIds.has(card));
  const isMatchingMiss = ({ item }: MissedQuestion): boolean => matchingMisses.some((miss) => miss.item === item);
  const practice = studyRows.practice && {
    ...studyRows.practice,
    missed: studyRows.practice.missed.filter(isMatchingMiss),
  };
  return {
    ...collection,
    rows: new Map([...collection.rows].filter(([id]) => cardIds.has(id))),
    ownCardIds: collection.ownCardIds.filter((id) => cardIds.has(id)),
    studyRows: { ...studyRows, practice },
  };
}

/**
 * The cards that every filter chooses from. They're memoised, because finding them takes several passes over all cards,
 * which is too slow to repeat on every keystroke in the search box.
 */
const getCandidates = memoisePerCollection((collection) => ({
  fullReview: buildReview(collection),
  retries: listCardsToRetry(collection),
  importedDue: [...iterateImportedDueDays(collection)].filter(([, day]) => day <= collection.today),
  unstartedOwnIds: new Set(listUnstartedOwnCards(collection)),
}));

/** Picks due and new cards for extra study, when none of the matching cards is in today's planned review. */
function selectExtraCards(
  collection: Collection,
  cardIds: ReadonlySet<string>,
  slots: number,
  maxNewCards: number,
): readonly QueuedCard[] {
  const { settings, today } = collection;
  const { fullReview, importedDue, unstartedOwnIds } = getCandidates(collection);
  const matchesFilter = ({ card: cardId }: { readonly card: string }): boolean => cardIds.has(cardId);
  const matchingImported = importedDue.filter(([id]) => cardIds.has(id));
  const ownSelection = selectDueOwnCards(
    getOwnCardRows(collection).filter(matchesFilter),
    matchingImported,
    today,
    slots,
  );
  const dueCards = [...listDueCourseCards(collection, fullReview.missed).filter(matchesFilter), ...ownSelection.due];
  const newCourseCards = listAvailableCards(collection)
    .map(({ id }) => id)
    .filter((id) => cardIds.has(id) && dueCards.every(({ card }) => card !== id));
  const newOwnCards = selectNewOwnCards(
    collection,
    settings.newCardsPerDay,
    (id) => cardIds.has(id) && unstartedOwnIds.has(id),
    ownSelection.usedTextKeys,
  );
  const candidates = [...newCourseCards, ...newOwnCards];
  const excessCards = candidates.filter((id) => isLimitedCard(collection, id)).slice(maxNewCards);
  const newCards = candidates.filter((id) => !excessCards.includes(id));
  return interleaveGroups(fillSlots({ due: dueCards, newCards }, slots, today), collection);
}
