/** A deck is only a filter with a name, so it counts exactly as its list and its review do. */
import type { TrackIndex } from '#content/compiled.ts';
import { keyOfOwnCard } from '#content/own-card-id.ts';
import { type Import, nameInLabel } from '#progress/imports.ts';
import { type CardFilter, noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import type { CardList, ListedCard } from '#services/cards/card-list.ts';
import { filteredQueue } from '#services/cards/filtered-queue.ts';
import { withRetries } from '#services/study/retries.ts';

export interface NamedDeck {
  readonly name: string;
  readonly filter: CardFilter;
  readonly module?: string;
}

/** The list without a filter needs a query too, because the address without one shows the decks. */
export const ALL_QUERY = '?all';

export const allCards: NamedDeck = { name: 'All cards', filter: noFilter };
export const ownCards: NamedDeck = { name: 'Your own cards', filter: { ...noFilter, from: 'mine' } };

/** Each has the cards that the page of its key concept lists, which are only those of the course. */
export const conceptDecks = ({ keyConcepts }: TrackIndex): readonly NamedDeck[] =>
  keyConcepts.map(({ id, name, module }) => ({ name, module, filter: { ...noFilter, concept: id, from: 'course' } }));

/** Empty if the learner has no cards of their own. */
export function ownDecks(list: CardList): readonly NamedDeck[] {
  if (list.own.every(({ isDeleted }) => isDeleted)) return [];
  const imports = importsWithCards(list);
  const decks = imports.map((each) => ({
    name: nameAmong(each, imports),
    filter: { ...noFilter, from: `import:${each.id}` },
  }));
  return [ownCards, ...decks];
}

/** Without a filter, the review is the one that Today offers. */
export function countForToday(list: CardList, filter: CardFilter, found: readonly ListedCard[]): number {
  const queue = queryOfFilter(filter) === '' ? withRetries(list.queue) : filteredQueue(list, filter, found);
  return queue.entries.length;
}

export function importsWithCards({ imports, own }: CardList): readonly Import[] {
  const present = new Set(own.filter(({ isDeleted }) => !isDeleted).map(({ card }) => keyOfOwnCard(card.id)));
  return imports.filter(({ keys }) => [...keys].some((key) => present.has(key)));
}

/** Imports with the same name are told apart by their times. */
export function nameAmong({ id, label }: Import, all: readonly Import[]): string {
  const name = nameInLabel(label);
  return all.some((other) => other.id !== id && nameInLabel(other.label) === name) ? label : name;
}
