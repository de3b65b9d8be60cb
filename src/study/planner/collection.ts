/**
 * A `Collection` is the planner's only input: the course's cards, the learner's rows and a study day. It's plain data,
 * with no planning logic.
 */
import type { Deck, DeckCard } from '#content/compiled.ts';
import { isOwnCardId, getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { CardRow, OwnDeckRow, RowsByKind } from '#study/progress/projections/rows.ts';
import { isBuried } from '#study/scheduling/next-day.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

/** All the stored state that determines what a learner studies today. */
export interface StudyRows extends Standing {
  /** The learner's UTC offset in minutes, which is used to convert the timestamps in these rows to study days. */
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
  /** The rows of course cards and own cards, by card ID. It only has the rows that were loaded from storage. */
  readonly rows: ReadonlyMap<string, CardRow>;
  /** The IDs of the learner's own cards. Their text isn't loaded. */
  readonly ownCards: readonly string[];
  readonly settings: RowsByKind['settings'];
  readonly studyRows: StudyRows;
  /** No other field depends on this one, so you can replace it to plan a different day. */
  readonly today: StudyDay;
}

export function buildCollection(deck: Deck, studyRows: StudyRows, today: StudyDay): Collection {
  const cards = new Map(deck.cards.map((card) => [card.id, card]));
  const ownCardIds = listOwnCardIds(studyRows.ownDeck);
  const rows = indexRowsByCard(studyRows.cardRows, ownCardIds);
  return { deck, cards, rows, ownCards: ownCardIds, settings: studyRows.settings, studyRows, today };
}

/**
 * Caches a rule's result. A collection is immutable, so the rule only has to run once for it, even if every row of a
 * long list calls it.
 */
export function memoisePerCollection<Value extends object>(rule: (collection: Collection) => Value): typeof rule {
  const cache = new WeakMap<Collection, Value>();
  return (collection) => {
    const value = cache.get(collection) ?? rule(collection);
    cache.set(collection, value);
    return value;
  };
}

/** Returns the course cards' rows, in teaching order. */
export const getCourseCardRows = memoisePerCollection(({ deck, rows }): readonly CardRow[] =>
  deck.cards.flatMap(({ id }) => rows.get(id) ?? []),
);

/** Returns the rows of the own cards that the learner has done something with, rather than just imported. */
export const getOwnCardRows = memoisePerCollection(({ rows }): readonly CardRow[] =>
  [...rows.values()].filter(({ card, isOnlyImported }) => isOwnCardId(card) && !isOnlyImported),
);

/** Returns the rows of the cards that were postponed until tomorrow without being graded. */
export const getPostponedCardRows = memoisePerCollection((collection): readonly CardRow[] => {
  const { today } = collection;
  return [...getCourseCardRows(collection), ...getOwnCardRows(collection)].filter(
    (row) => isBuried(row.buriedUntil, today) && row.lastDay !== today,
  );
});

/**
 * Whether a row's schedule applies to this device's version of the card. It doesn't if the card was retired, if this
 * device has a newer major revision (which makes the card new), or if another device has one (which makes the log
 * ignore this device's grades).
 */
export function isCardRowCurrent({ cards }: Collection, row: CardRow): boolean {
  const card = cards.get(row.card);
  return card ? row.major === getMajorRevision(card) : isOwnCardId(row.card);
}

/** Returns the IDs of the learner's own cards in group order, excluding deleted cards. */
export function listOwnCardIds(deck: OwnDeckRow | undefined): readonly string[] {
  const ids = ([] as string[]).concat(...(deck?.groups.map(({ cards }) => cards) ?? []));
  const deletedKeys = new Set(deck?.deleted);
  return deletedKeys.size === 0 ? ids : ids.filter((id) => !deletedKeys.has(getOwnCardKey(id)));
}

/** Leaves out deleted cards. They keep their rows in storage so that they can be restored with their schedules. */
function indexRowsByCard(rows: readonly CardRow[], ownCardIds: readonly string[]): ReadonlyMap<string, CardRow> {
  const rowsByCard = new Map(rows.map((row) => [row.card, row]));
  // Start with every own card that has a row, then remove the ones that still exist.
  const deletedIds = new Set(rows.map(({ card }) => card).filter(isOwnCardId));
  // Cards that have a row come first in the deck, so this loop rarely has to reach the end of a large one.
  for (const id of ownCardIds) {
    if (deletedIds.size === 0) break;
    deletedIds.delete(id);
  }
  for (const id of deletedIds) rowsByCard.delete(id);
  return rowsByCard;
}
