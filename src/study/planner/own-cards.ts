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
  isSuspended: false,
};

/**
 * Returns the due cards, most urgent first, with at most one per card text. `busyTexts` holds the keys of the texts
 * that have a card in the result, or had one graded or postponed today.
 *
 * An imported backlog only fills the list up to `maxCards`. Otherwise, a card that was missed yesterday would have to
 * wait behind the whole backlog.
 */
export function selectDueOwnCards(
  rows: readonly ReviewCard[],
  importedDueDays: Iterable<readonly [string, StudyDay]>,
  today: StudyDay,
  maxCards: number,
): { readonly due: readonly ReviewCard[]; readonly busyTexts: ReadonlySet<string> } {
  const rowsSeenToday = rows.filter(({ lastDay, buriedUntil }) => lastDay === today || isBuried(buriedUntil, today));
  const busyTexts = new Set(rowsSeenToday.map(({ card }) => getOwnCardKey(card)));
  const due: ReviewCard[] = [];
  const addUnlessBusy = (row: ReviewCard): void => {
    if (!busyTexts.has(getOwnCardKey(row.card))) due.push(row);
    busyTexts.add(getOwnCardKey(row.card));
  };
  rows
    .filter((row) => isDueOn(row, today))
    .sort((a, b) => (a.dueDay ?? 0) - (b.dueDay ?? 0) || (a.card < b.card ? -1 : 1))
    .forEach(addUnlessBusy);
  for (const [card, dueDay] of importedDueDays) {
    if (dueDay > today || due.length >= maxCards) break;
    addUnlessBusy({ ...importedCardDefaults, card, dueDay });
  }
  return { due, busyTexts };
}

/** Yields `[cardId, dueDay]` for each card that's still on its imported schedule, earliest first. */
export function* iterateImportedDueDays({
  studyRows: { ownDeck },
  rows,
  ownCards,
}: Collection): Generator<readonly [string, StudyDay]> {
  if (!ownDeck?.imported) return;
  const { dueDays, suspended } = ownDeck.imported;
  // Removing a cloze deletion deletes its card, even though the card text still exists.
  const existingIds = new Set(ownCards);
  for (const [card, day] of dueDays) {
    if (existingIds.has(card) && !suspended.has(card) && (rows.get(card)?.isOnlyImported ?? !rows.has(card))) {
      yield [card, day];
    }
  }
}

/**
 * Returns the next own cards to introduce, with at most one per card text and none from `busyTexts`.
 *
 * Handwritten cards come first. The imports then go round-robin, starting with a different import each day, so that a
 * small one doesn't have to wait until a larger one is learned. The cards in `introduced` count as turns already taken
 * today, so reviewing one import's share doesn't give it part of another import's.
 */
export function selectNewOwnCards(
  { studyRows: { ownDeck }, today }: Collection,
  count: number,
  isNew: (cardId: string) => boolean,
  busyTexts: ReadonlySet<string>,
  introduced: ReadonlySet<string> = new Set(),
): readonly string[] {
  const excludedKeys = new Set([...busyTexts, ...(ownDeck?.deleted ?? [])]);
  const [handwritten, ...imports] = (ownDeck?.groups ?? []).map(({ cards }) => {
    const newCards: string[] = [];
    for (const card of cards) {
      if (newCards.length >= count) break;
      if (!isNew(card) || excludedKeys.has(getOwnCardKey(card))) continue;
      excludedKeys.add(getOwnCardKey(card));
      newCards.push(card);
    }
    return {
      newCards,
      turnsTaken: introduced.size > 0 ? cards.filter((card) => introduced.has(card)).length : 0,
    };
  });
  const activeImports = imports.filter(({ newCards, turnsTaken }) => newCards.length + turnsTaken > 0);
  const roundRobin = activeImports
    .flatMap(({ newCards, turnsTaken }, importIndex) =>
      newCards.map((card, turn) => ({
        card,
        position: (turnsTaken + turn) * activeImports.length + ((importIndex + today) % activeImports.length),
      })),
    )
    .sort((a, b) => a.position - b.position);
  return [...(handwritten?.newCards ?? []), ...roundRobin.map(({ card }) => card)].slice(0, Math.max(0, count));
}
