/**
 * A missed question keeps coming back until the learner answers it correctly or suspends its card. It's tracked by its
 * own ID, and only uses its card to get a slot in the review.
 */
import { getMajorRevision } from '#content/revision.ts';
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { isBuried, isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';

/**
 * Returns every missed question that will come back, with its module and card in the current version of the course.
 * `day` is when the question was last missed, or when its card was last reviewed if that's later.
 */
export const getOpenMisses = memoisePerCollection((collection): readonly MissedQuestion[] =>
  (collection.studyRows.practice?.missed ?? []).flatMap((miss) => toOpenMiss(collection, miss) ?? []),
);

/**
 * Returns the missed questions that today's review asks instead of their cards: those whose `day` is before the
 * review's cutoff day (`dueBy`), unless their card is postponed.
 */
export function getDueMisses(collection: Collection, dueBy: StudyDay): readonly MissedQuestion[] {
  const { rows, today } = collection;
  return getOpenMisses(collection).filter(
    ({ card, day }) => day < dueBy && !isBuried(rows.get(card)?.buriedUntil ?? null, today),
  );
}

/** Updates a logged miss to match the current course. Returns `undefined` if the question shouldn't come back. */
function toOpenMiss(collection: Collection, miss: MissedQuestion): MissedQuestion | undefined {
  const { cards, rows, today } = collection;
  const link = findQuestionLink(collection, miss);
  const card = cards.get(link?.card ?? miss.card);
  if (!card) return undefined;

  const rowWhenMissed = rows.get(miss.card);
  // A retired question (one with no `link`) can't be answered any more, so recalling its card on a later day resolves
  // the miss. For any other question, only a grade from version 1.7.0 or earlier does.
  const resolvedDay = link ? rowWhenMissed?.legacyKnownDay : rowWhenMissed?.knownDay;
  if ((resolvedDay ?? 0) > miss.day) return undefined;

  const row = rows.get(card.id);
  // The course may have retired the original card and linked the question to another one.
  const wasSuspendedBeforeRetiring = rowWhenMissed?.isSuspended && !cards.has(miss.card);
  if (row?.isSuspended || wasSuspendedBeforeRetiring) return undefined;
  // If a newer device has revised the card, the log ignores this device's grades, so the review could never finish.
  if (row && row.major > getMajorRevision(card)) return undefined;

  // Ignore days that are too far in the future, because they come from a wrong clock.
  const plausibleDays = [miss.day, row?.reviewDay ?? 0].filter((day) => !isImpossibleDay(day, today));
  return { ...miss, ...link, card: card.id, day: Math.max(0, ...plausibleDays) };
}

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
