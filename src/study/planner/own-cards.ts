/**
 * Chooses which of the learner's own cards to review. An import can add thousands that are all due.
 *
 * One card text can produce several sibling cards (cloze deletions, or a reversed card). Only one sibling is shown per
 * day, because they give away each other's answers.
 */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { type ReviewCard, isBuried, isDueOn } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';

/** Placeholder values for an imported card whose row hasn't been loaded. */
const importedCardDefaults = {
  memory: null,
  lastDay: null,
  buriedUntil: null,
  isSureAndWrong: false,
  isMissedOnLastDay: false,
  isSuspended: false,
};

/**
 * Returns the due cards, with at most one per card text: those that were missed last time, the rest of `rows` and then
 * imported ones, in order of due day. `usedTextKeys` holds the keys of the texts that have a card in the result, or had one graded or postponed
 * today.
 *
 * `importedDueDays` must be sorted earliest first, and only fills the list up to `backlogFillLimit`. Otherwise,
 * `fillSlots`, which takes the most overdue cards first, could put the whole backlog ahead of the cards studied here.
 */
export function selectDueOwnCards(
  rows: readonly ReviewCard[],
  importedDueDays: Iterable<readonly [string, StudyDay]>,
  today: StudyDay,
  backlogFillLimit: number,
): { readonly due: readonly ReviewCard[]; readonly usedTextKeys: ReadonlySet<string> } {
  const rowsHandledToday = rows.filter(({ lastDay, buriedUntil }) => lastDay === today || isBuried(buriedUntil, today));
  const usedTextKeys = new Set(rowsHandledToday.map(({ card }) => getOwnCardKey(card)));
  const due: ReviewCard[] = [];
  const addUnlessSiblingUsed = (row: ReviewCard): void => {
    if (!usedTextKeys.has(getOwnCardKey(row.card))) due.push(row);
    usedTextKeys.add(getOwnCardKey(row.card));
  };
  const getRank = ({ isMissedOnLastDay, dueDay }: ReviewCard): number => (isMissedOnLastDay ? -1 : (dueDay ?? 0));
  rows
    .filter((row) => isDueOn(row, today))
    .sort((a, b) => getRank(a) - getRank(b) || (a.card < b.card ? -1 : 1))
    .forEach(addUnlessSiblingUsed);
  for (const [card, dueDay] of importedDueDays) {
    if (dueDay > today || due.length >= backlogFillLimit) break;
    addUnlessSiblingUsed({ ...importedCardDefaults, card, dueDay });
  }
  return { due, usedTextKeys };
}

/** Yields `[cardId, dueDay]` for each card that's still on its imported schedule, earliest first. */
export function* iterateImportedDueDays({
  studyRows: { ownDeck },
  rows,
  ownCardIds,
}: Collection): Generator<readonly [string, StudyDay]> {
  if (!ownDeck?.imported) return;
  const { dueDays, suspended } = ownDeck.imported;
  // `dueDays` may list cards that have been deleted, or whose cloze has been removed, so check that each still exists.
  const existingIds = new Set(ownCardIds);
  for (const [card, day] of dueDays) {
    // The imported schedule applies if the card has no loaded row, or if only imports have changed its row.
    if (existingIds.has(card) && !suspended.has(card) && (rows.get(card)?.isOnlyImported ?? !rows.has(card))) {
      yield [card, day];
    }
  }
}

/**
 * Returns up to `count` own cards to introduce next, with at most one per card text and none from `usedTextKeys`.
 *
 * Cards that the learner added by hand come first. The imports then go round-robin, starting with a different import
 * each day, so that a small one doesn't have to wait until a larger one is learned. The cards already introduced today
 * count as turns taken, so rebuilding the queue doesn't give an import extra turns.
 */
export function selectNewOwnCards(
  { studyRows: { ownDeck }, today }: Collection,
  count: number,
  isNew: (cardId: string) => boolean,
  usedTextKeys: ReadonlySet<string>,
  idsIntroducedToday: ReadonlySet<string> = new Set(),
): readonly string[] {
  const excludedKeys = new Set([...usedTextKeys, ...(ownDeck?.deleted ?? [])]);
  // The first group always holds the cards added by hand, and each further group is one import.
  const [manuallyAdded, ...imports] = (ownDeck?.groups ?? []).map(({ cards }) => {
    const newCards: string[] = [];
    for (const card of cards) {
      if (newCards.length >= count) break;
      if (!isNew(card) || excludedKeys.has(getOwnCardKey(card))) continue;
      excludedKeys.add(getOwnCardKey(card));
      newCards.push(card);
    }
    return {
      newCards,
      turnsTaken: idsIntroducedToday.size > 0 ? cards.filter((card) => idsIntroducedToday.has(card)).length : 0,
    };
  });
  const activeImports = imports.filter(({ newCards, turnsTaken }) => newCards.length + turnsTaken > 0);
  const roundRobin = activeImports
    .flatMap(({ newCards, turnsTaken }, importIndex) =>
      newCards.map((card, turn) => ({
        card,
        // Order by round first, and then by the import's place in today's rotation.
        position: (turnsTaken + turn) * activeImports.length + ((importIndex + today) % activeImports.length),
      })),
    )
    .sort((a, b) => a.position - b.position);
  return [...(manuallyAdded?.newCards ?? []), ...roundRobin.map(({ card }) => card)].slice(0, Math.max(0, count));
}
