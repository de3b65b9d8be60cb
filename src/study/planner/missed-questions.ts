/**
 * A missed question comes back until the learner gets it right or suspends its card. It's tracked by its own ID, and its
 * card only gives it a place in the review.
 */
import { getMajorRevision } from '#content/revision.ts';
import type { MissedQuestion } from '#study/progress/projections/rows.ts';
import { isBuried, isImpossibleDay } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';

/**
 * Every missed question that will come back, with the module and card that it has in this version of the course. `day`
 * is when it was last missed, or last passed over in a review.
 */
export const getOpenMisses = memoisePerCollection((collection): readonly MissedQuestion[] =>
  (collection.studyRows.practice?.missed ?? []).flatMap((miss) => toOpenMiss(collection, miss) ?? []),
);

/** The questions that today's review asks in place of their cards, if it includes what was due by `dueBy`. */
export function getDueMisses(collection: Collection, dueBy: StudyDay): readonly MissedQuestion[] {
  const { rows, today } = collection;
  return getOpenMisses(collection).filter(
    ({ card, day }) => day < dueBy && !isBuried(rows.get(card)?.buriedUntil ?? null, today),
  );
}

function toOpenMiss(collection: Collection, miss: MissedQuestion): MissedQuestion | undefined {
  const { cards, rows, today } = collection;
  const link = findLink(collection, miss);
  const card = cards.get(link?.card ?? miss.card);
  if (!card) return undefined;

  const rowWhenMissed = rows.get(miss.card);
  // A retired question can't be answered any more, so recalling its card has to settle it.
  const settledDay = link ? rowWhenMissed?.legacyKnownDay : rowWhenMissed?.knownDay;
  if ((settledDay ?? 0) > miss.day) return undefined;

  const row = rows.get(card.id);
  const wasSuspendedBeforeRetiring = rowWhenMissed?.isSuspended && !cards.has(miss.card);
  if (row?.isSuspended || wasSuspendedBeforeRetiring) return undefined;
  // If a newer device has revised the card, the log ignores this device's grades, so the review could never finish.
  if (row && row.major > getMajorRevision(card)) return undefined;

  const days = [miss.day, row?.reviewDay ?? 0].filter((day) => !isImpossibleDay(day, today));
  return { ...miss, ...link, card: card.id, day: Math.max(0, ...days) };
}

/** Where the course has the question now, or `undefined` if it doesn't have it. */
function findLink({ deck }: Collection, { item }: MissedQuestion): Pick<MissedQuestion, 'module' | 'card'> | undefined {
  if (Object.hasOwn(deck.questionLinks, item)) return deck.questionLinks[item];
  const family = deck.drills.find(({ id }) => item.startsWith(`${id}/`));
  return family && { module: family.module, card: family.cards[0] };
}
