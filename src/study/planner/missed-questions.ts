/**
 * Works out which missed questions come back, and when. A question keeps coming back until the learner answers it
 * correctly on a later day or suspends its card (`toOpenMiss` has the rarer exceptions). Each question is linked to a
 * card, and the review asks it in place of that card.
 */
import { getMajorRevision } from '#content/revision.ts';
import { findSectionDoneDay } from '#study/progress/course/section-done-day.ts';
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { isBuried, isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';

/**
 * Returns every missed question that will come back, with its module and card in the current version of the course.
 * Unlike in the stored row, `day` is the last day that the question has to wait, and it's due the day after that.
 */
export const getOpenMisses = memoisePerCollection((collection): readonly MissedQuestion[] => {
  const misses = (collection.studyRows.practice?.missed ?? []).flatMap((miss) => toOpenMiss(collection, miss) ?? []);
  return misses.map((miss) => waitForReviewedCard(collection, miss));
});

/**
 * Returns the missed questions that today's review asks instead of their cards: those that are due by `cutoffDay`,
 * unless their card is buried (postponed). A question is due the day after its `day`, hence the `<`.
 */
export function getDueMisses(collection: Collection, cutoffDay: StudyDay): readonly MissedQuestion[] {
  const { rows, today } = collection;
  return getOpenMisses(collection).filter(
    ({ card, day }) => day < cutoffDay && !isBuried(rows.get(card)?.buriedUntil ?? null, today),
  );
}

/**
 * Updates a logged miss to match the current course. Returns `undefined` if the question shouldn't come back. Misses
 * that were answered correctly on a later day never get here, because `practiceProjection` removes them.
 */
function toOpenMiss(collection: Collection, miss: MissedQuestion): MissedQuestion | undefined {
  const { cards, rows, today } = collection;
  const link = findQuestionLink(collection, miss);
  // The miss was logged against `miss.card`, but the course may since have linked the question to another card.
  const currentCard = cards.get(link?.card ?? miss.card);
  if (!currentCard) return undefined;

  const originalCardRow = rows.get(miss.card);
  // Recalling the original card on a later day also clears the miss, in two cases:
  // - The question is retired (no `link`), so it can't be answered any more. Any recall counts (`knownDay`).
  // - The recall's grade has no `isCardOnly`, so it also stands for the card's questions (`legacyKnownDay`).
  const lastClearingRecallDay = link ? originalCardRow?.legacyKnownDay : originalCardRow?.knownDay;
  if ((lastClearingRecallDay ?? 0) > miss.day) return undefined;

  const currentCardRow = rows.get(currentCard.id);
  // If the learner suspended the original card and the course then retired it, the question stays suspended.
  const wasSuspendedBeforeRetiring = originalCardRow?.isSuspended && !cards.has(miss.card);
  if (currentCardRow?.isSuspended || wasSuspendedBeforeRetiring) return undefined;
  // Another device has graded a newer major revision of the card than this device's course has. Our grades would be
  // ignored, so the review could never finish.
  if (currentCardRow && currentCardRow.major > getMajorRevision(currentCard)) return undefined;

  const sectionDay = miss.section === undefined ? 0 : findSectionDoneDay(collection.studyRows, miss.section);
  if (sectionDay === undefined) return undefined;
  return { ...miss, ...link, card: currentCard.id, day: findLatestDay([miss.day, sectionDay], today) };
}

/** A question isn't asked on a day when its card has already been reviewed. */
const waitForReviewedCard = ({ rows, today }: Collection, miss: MissedQuestion): MissedQuestion => ({
  ...miss,
  day: Math.max(miss.day, findLatestDay([rows.get(miss.card)?.reviewDay ?? 0], today)),
});

/** Ignores days that are too far in the future, because they come from a wrong clock. */
const findLatestDay = (days: readonly StudyDay[], today: StudyDay): StudyDay =>
  Math.max(0, ...days.filter((day) => !isImpossibleDay(day, today)));

/** Returns the question's current module and card, or `undefined` if it's no longer in the course. */
function findQuestionLink(
  { deck }: Collection,
  { item }: MissedQuestion,
): Pick<MissedQuestion, 'module' | 'card'> | undefined {
  if (Object.hasOwn(deck.questionLinks, item)) return deck.questionLinks[item];
  // A generated drill's ID starts with the ID of its family.
  const family = deck.drills.find(({ id }) => item.startsWith(`${id}/`));
  return family && { module: family.module, card: family.cards[0] };
}
