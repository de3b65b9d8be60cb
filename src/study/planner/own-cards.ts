/**
 * Chooses among the learner's own cards, of which an import can bring thousands that are all due. A text is asked once a
 * day, because its cards give each other away.
 */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { type ReviewCard, isBuried, isDueOn } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';

const unread = { memory: null, lastDay: null, buriedUntil: null, isSureAndWrong: false, isSuspended: false };

/**
 * The due cards, most urgent first, with at most one of each text. `busyTexts` are the texts that have had their card
 * today or have it among these. An imported backlog only fills the list up to `most`, or else a card that was missed
 * yesterday would wait behind all of it.
 */
export function selectDueOwnCards(
  rows: readonly ReviewCard[],
  imported: Iterable<readonly [string, StudyDay]>,
  today: StudyDay,
  most: number,
): { readonly due: readonly ReviewCard[]; readonly busyTexts: ReadonlySet<string> } {
  const met = rows.filter(({ lastDay, buriedUntil }) => lastDay === today || isBuried(buriedUntil, today));
  const busyTexts = new Set(met.map(({ card }) => getOwnCardKey(card)));
  const due: ReviewCard[] = [];
  const take = (row: ReviewCard): void => {
    if (!busyTexts.has(getOwnCardKey(row.card))) due.push(row);
    busyTexts.add(getOwnCardKey(row.card));
  };
  rows
    .filter((row) => isDueOn(row, today))
    .sort((one, other) => (one.dueDay ?? 0) - (other.dueDay ?? 0) || (one.card < other.card ? -1 : 1))
    .forEach(take);
  for (const [card, dueDay] of imported) {
    if (dueDay > today || due.length >= most) break;
    take({ ...unread, card, dueDay });
  }
  return { due, busyTexts };
}

/** The cards that are still due on the day that an import has brought, each with that day. The earliest comes first. */
export function* iterateImportedDueDays({
  studyRows: { ownDeck },
  rows,
  ownCards,
}: Collection): Generator<readonly [string, StudyDay]> {
  if (!ownDeck?.imported) return;
  const { dueDays, suspended } = ownDeck.imported;
  // A card may be gone although its text is not, because a gap was removed.
  const present = new Set(ownCards);
  for (const [card, day] of dueDays) {
    if (present.has(card) && !suspended.has(card) && (rows.get(card)?.isOnlyImported ?? !rows.has(card))) {
      yield [card, day];
    }
  }
}

/**
 * The next own cards to introduce, with one of each text that is not busy. Those that were written by hand come first.
 * The imports then take turns, and each day another one begins, so that none waits until a larger one is learned. The
 * cards in `introduced` have had their turn today, so reviewing one import's share doesn't hand it part of another's.
 */
export function selectNewOwnCards(
  { studyRows: { ownDeck }, today }: Collection,
  count: number,
  isNew: (card: string) => boolean,
  busyTexts: ReadonlySet<string>,
  introduced: ReadonlySet<string> = new Set(),
): readonly string[] {
  const taken = new Set([...busyTexts, ...(ownDeck?.deleted ?? [])]);
  const [written, ...imports] = (ownDeck?.groups ?? []).map(({ cards }) => {
    const found: string[] = [];
    for (const card of cards) {
      if (found.length >= count) break;
      if (!isNew(card) || taken.has(getOwnCardKey(card))) continue;
      taken.add(getOwnCardKey(card));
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
