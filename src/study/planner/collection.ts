/** The planner's only input: the course's cards, the learner's rows and a study day. It's data, and decides nothing. */
import type { Deck, DeckCard } from '#content/compiled.ts';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { CardRow, OwnDeckRow, RowsByKind } from '#study/progress/projections/rows.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

/** Everything that decides what a learner studies today. */
export interface StudyRows extends Standing {
  /** The offset of the learner's time zone, which says on which study day a timestamp in these rows falls. */
  readonly offset: number;
  readonly settings: RowsByKind['settings'];
  readonly ownDeck: RowsByKind['ownDeck'] | undefined;
  readonly cardRows: readonly RowsByKind['card'][];
  readonly concepts: readonly RowsByKind['concept'][];
  readonly puzzles: readonly RowsByKind['puzzle'][];
  readonly days: readonly RowsByKind['day'][];
  readonly practice: RowsByKind['practice'] | undefined;
}

export interface Collection {
  readonly deck: Deck;
  /** The course's cards, by ID. */
  readonly cards: ReadonlyMap<string, DeckCard>;
  /** The rows of the course's cards and of the learner's own, as far as they were read. */
  readonly rows: ReadonlyMap<string, CardRow>;
  /** The IDs of the learner's own cards. Their texts aren't read. */
  readonly ownCards: readonly string[];
  readonly settings: RowsByKind['settings'];
  readonly studyRows: StudyRows;
  /** Nothing else here depends on it, so replace it to plan another day. */
  readonly today: StudyDay;
}

export function buildCollection(deck: Deck, studyRows: StudyRows, today: StudyDay): Collection {
  const cards = new Map(deck.cards.map((card) => [card.id, card]));
  const ownCards = listOwnCardIds(studyRows.ownDeck);
  const rows = rowsByCard(studyRows.cardRows, ownCards);
  return { deck, cards, rows, ownCards, settings: studyRows.settings, studyRows, today };
}

/** A collection never changes, so a rule only has to run once for it, even if each row of a long list asks. */
export function memoisePerCollection<Value extends object>(rule: (collection: Collection) => Value): typeof rule {
  const known = new WeakMap<Collection, Value>();
  return (collection) => {
    const value = known.get(collection) ?? rule(collection);
    known.set(collection, value);
    return value;
  };
}

/** In teaching order. */
export const getCourseCardRows = memoisePerCollection(({ deck, rows }): readonly CardRow[] =>
  deck.cards.flatMap(({ id }) => rows.get(id) ?? []),
);

/** The own cards that the learner has done something with, rather than only imported. */
export const getOwnCardRows = memoisePerCollection(({ rows }): readonly CardRow[] =>
  [...rows.values()].filter(({ card, isOnlyImported }) => isOwnCardId(card) && !isOnlyImported),
);

/** The cards that were put off until tomorrow without a grade. */
export const getPostponedCardRows = memoisePerCollection((collection): readonly CardRow[] => {
  const { today } = collection;
  return [...getCourseCardRows(collection), ...getOwnCardRows(collection)].filter(
    (row) => isBuried(row.buriedUntil, today) && row.lastDay !== today,
  );
});

/**
 * Whether a row's schedule belongs to a card as this device has it. It doesn't if the card was retired, or revised here,
 * which makes it new, or revised on a newer device, which makes the log ignore this device's grades.
 */
export function isCardRowCurrent({ cards }: Collection, row: CardRow): boolean {
  const card = cards.get(row.card);
  return card ? row.major === getMajorRevision(card) : isOwnCardId(row.card);
}

/** The ids of the learner's own cards that are not deleted, in the order of their groups. */
export function listOwnCardIds(deck: OwnDeckRow | undefined): readonly string[] {
  const ids = ([] as string[]).concat(...(deck?.groups.map(({ cards }) => cards) ?? []));
  const deleted = new Set(deck?.deleted);
  return deleted.size === 0 ? ids : ids.filter((id) => !deleted.has(getOwnCardKey(id)));
}

/** The rows by card. A deleted card keeps its row, so that it can be restored with its memory, but is left out here. */
function rowsByCard(rows: readonly CardRow[], ownCards: readonly string[]): ReadonlyMap<string, CardRow> {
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
