import { isOwnCardId, keyOfOwnCard } from '#content/own-cards/own-card-id.ts';
import type { CardRow, OwnDeckRow } from '#progress/projections/rows.ts';
import type { StudyDay } from '#scheduling/study-day.ts';

/** The ids of the learner's own cards that are not deleted, in the order of their groups. */
export function ownCardsIn(deck: OwnDeckRow | undefined): readonly string[] {
  const ids = ([] as string[]).concat(...(deck?.groups.map(({ cards }) => cards) ?? []));
  const deleted = new Set(deck?.deleted);
  return deleted.size === 0 ? ids : ids.filter((id) => !deleted.has(keyOfOwnCard(id)));
}

/** The rows by card. A deleted card keeps its row, so that it can be restored with its memory, but is left out here. */
export function rowsByCard(rows: readonly CardRow[], ownCards: readonly string[]): ReadonlyMap<string, CardRow> {
  const byCard = new Map(rows.map((row) => [row.card, row]));
  const deleted = new Set(rows.map(({ card }) => card).filter(isOwnCardId));
  // The cards that have a row come first, so this seldom has to go through a large deck to its end.
  for (const id of ownCards) {
    if (deleted.size === 0) break;
    deleted.delete(id);
  }
  for (const id of deleted) byCard.delete(id);
  return byCard;
}

/** The cards that are still due on the day that an import has brought, each with that day. The earliest comes first. */
export function* importedDueDays({
  ownDeck,
  rows,
}: {
  readonly ownDeck: OwnDeckRow | undefined;
  readonly rows: ReadonlyMap<string, CardRow>;
}): Generator<readonly [string, StudyDay]> {
  if (!ownDeck?.imported) return;
  const { dueDays, suspended } = ownDeck.imported;
  // A card may be gone although its text is not, because a gap was removed.
  const present = new Set(ownCardsIn(ownDeck));
  for (const [card, day] of dueDays) {
    if (present.has(card) && !suspended.has(card) && (rows.get(card)?.isOnlyImported ?? !rows.has(card)))
      yield [card, day];
  }
}

/**
 * The next own cards to introduce, with one of each text that is not busy. Those that were written by hand come first.
 * The imports then take turns, and each day another one begins, so that none waits until a larger one is learned. The
 * cards in `introduced` have had their turn today, so reviewing one import's share doesn't hand it part of another's.
 */
export function newOwnCards(
  deck: OwnDeckRow | undefined,
  today: StudyDay,
  count: number,
  isNew: (card: string) => boolean,
  busyTexts: ReadonlySet<string>,
  introduced: ReadonlySet<string> = new Set(),
): readonly string[] {
  const taken = new Set([...busyTexts, ...(deck?.deleted ?? [])]);
  const [written, ...imports] = (deck?.groups ?? []).map(({ cards }) => {
    const found: string[] = [];
    for (const card of cards) {
      if (found.length >= count) break;
      if (!isNew(card) || taken.has(keyOfOwnCard(card))) continue;
      taken.add(keyOfOwnCard(card));
      found.push(card);
    }
    return { found, turnsTaken: introduced.size > 0 ? cards.filter((card) => introduced.has(card)).length : 0 };
  });
  const active = imports.filter(({ found, turnsTaken }) => found.length + turnsTaken > 0);
  const inTurns = active
    .flatMap(({ found, turnsTaken }, at) =>
      found.map((card, turn) => ({
        card,
        place: (turnsTaken + turn) * active.length + ((at + today) % active.length),
      })),
    )
    .sort((one, other) => one.place - other.place);
  return [...(written?.found ?? []), ...inTurns.map(({ card }) => card)].slice(0, Math.max(0, count));
}
