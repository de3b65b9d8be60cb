/** Finds the cards that a filter of the list of cards names, and asks the planner for their review. */
import { ok, type Result } from '#base/result.ts';
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { Collection } from '#study/planner/collection.ts';
import { type FilteredReview, buildFilteredReview, isNewToday } from '#study/planner/filtered-review.ts';
import { type Review, buildReview } from '#study/planner/review.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import {
  type CardFilter,
  filterCards,
  parseCardFilter,
  getFilterReturnPage,
  serialiseCardFilter,
} from './card-filter.ts';
import { type CardList, type ListedCard, readCardList } from './card-list.ts';
import { getCardDeckId } from './decks.ts';
import { formatDeckTag } from './study-card.ts';

interface ReviewFilter extends Pick<FilteredReview, 'isAtLimit' | 'isShareOfToday'> {
  readonly query: string;
  /** The page that the review leads back to. */
  readonly origin: { readonly path: string; readonly name: string };
  readonly ids: ReadonlySet<string>;
}

export interface LoadedReview extends Review {
  readonly collection: Collection;
  readonly filter?: ReviewFilter;
}

/** `query` is that of the list of cards. If it names no filter, this is the day's usual review. */
export async function readFilteredReview(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  query: string,
): Promise<Result<LoadedReview, StorageError>> {
  const filter = parseCardFilter(query);
  if (serialiseCardFilter(filter) === '') {
    const read = await readCollection(services);
    return read.ok ? ok({ ...buildReview(read.value), collection: read.value }) : read;
  }
  const list = await readCardList(services);
  return list.ok ? ok(planReviewForFilter(list.value, filter)) : list;
}

export function planReviewForFilter(
  list: CardList,
  filter: CardFilter,
  found = filterCards(list, filter),
): Required<LoadedReview> {
  const { collection, imports } = list;
  const ids = new Set<string>();
  for (const { card, isDeleted } of found) {
    if (!isDeleted && (filter.deck === '' || getCardDeckId(card, imports) === filter.deck)) ids.add(card.id);
  }
  const { isAtLimit, isShareOfToday, ...review } = buildFilteredReview(
    collection,
    ids,
    countIntroduced(list, filter, ids),
  );
  const place = { query: serialiseCardFilter(filter), origin: getFilterReturnPage(filter) };
  return { ...review, collection, filter: { ...place, ids, isAtLimit, isShareOfToday } };
}

const introducedByList = new WeakMap<CardList, readonly ListedCard[]>();

function introducedIn(list: CardList): readonly ListedCard[] {
  const introduced =
    introducedByList.get(list) ?? list.cards.filter(({ card }) => isNewToday(list.collection, card.id));
  introducedByList.set(list, introduced);
  return introduced;
}

/**
 * How many of today's new cards count against this review. The limit belongs to a tag, an import or a part of the course,
 * so a search or a state that narrows it starts no count of its own, and the whole deck of every card that is found counts.
 */
function countIntroduced(list: CardList, filter: CardFilter, found: ReadonlySet<string>): number {
  const introduced = introducedIn(list);
  const inScope = new Set(filterCards({ ...list, cards: introduced }, { ...filter, q: '', show: '' }));
  const outside = introduced.filter((listed) => !inScope.has(listed));
  // This runs for each key that is typed into the search, and naming the decks of thousands of cards is slow.
  if (outside.length === 0) return inScope.size;
  const deckKeyOf = ({ card }: ListedCard): string =>
    isOwnCardId(card.id) ? `${getCardDeckId(card, list.imports)} ${formatDeckTag(card)}` : '';
  const decks = new Set(list.cards.filter(({ card }) => found.has(card.id)).map(deckKeyOf));
  return inScope.size + outside.filter((listed) => decks.has(deckKeyOf(listed))).length;
}
