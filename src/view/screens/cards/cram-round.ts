/** Which cards a round of cramming asks, and in which order. */
import { isOwnCardId, partOfOwnCard } from '#content/own-cards/own-card-id.ts';
import { isWeak } from '#study/progress/memory/weak-card.ts';
import { type CardFilter, filterCards, filterOfQuery, queryOfFilter } from '#device/services/cards/card-filter.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { statusOf } from '#device/services/cards/card-status.ts';
import type { EntryKey, NavigationService } from '#device/services/device/navigation-service.ts';
import { keepRound, keptRound } from './saved-rounds.ts';

/** Ticked cards are too many for an address, so the list hands them over to the history entry of the round. */
export const TICKED_QUERY = '?ticked';
export const TICKED_CARDS: EntryKey<readonly string[]> = { name: 'tickedCards' };

export function handOverTicked(navigation: NavigationService, ids: readonly string[]): void {
  navigation.handOver(TICKED_CARDS, ids);
  const handedOver = new Set(ids);
  const kept = keptRound(TICKED_QUERY)?.ids ?? [];
  if (kept.length !== handedOver.size || kept.some((id) => !handedOver.has(id))) keepRound(TICKED_QUERY, null);
}

/** Cards that are put away are only crammed if the learner has asked for exactly them. */
export const crammable = (cards: readonly ListedCard[], { rows }: CardList['collection'], withPutAway: boolean) =>
  cards.filter(({ card, isDeleted }) => !isDeleted && (withPutAway || rows.get(card.id)?.isSuspended !== true));

/** Whoever crams a whole module or everything gets the core first, because the checks ask nothing else. */
export const startsWithCore = (filter: CardFilter): boolean => queryOfFilter({ ...filter, module: '' }) === '';

/** Each group of cards has a range of ranks that is 1 wide: often missed from 0, unseen from 2, and seen from 3. */
const SEEN_RANK = 3;
const OPTIONAL_RANK = 5;

/**
 * The ids of the cards that an address asks for. Time may run out, so the weakest come first: those that are often missed,
 * then unseen ones, then the others by how far they have faded, and last the unseen cards of optional sections.
 */
export function cardsToCram(list: CardList, query: string, ticked: readonly string[] = []): readonly string[] {
  const handedOver = new Set(ticked);
  const { rows, today } = list.collection;
  const filter = filterOfQuery(query);
  const isTicked = query === TICKED_QUERY;
  const chosen = isTicked ? list.cards.filter(({ card }) => handedOver.has(card.id)) : filterCards(list, filter);
  const rankOf = ({ card }: ListedCard): number => {
    const row = rows.get(card.id);
    const status = statusOf(card, row, today);
    if (status.kind === 'learning') return status.recall + (isWeak(row) ? 0 : SEEN_RANK);
    if ('isDeeper' in card) return OPTIONAL_RANK;
    // The cards of one text give each other away, so they are kept apart.
    const part = isOwnCardId(card.id) ? partOfOwnCard(card.id) : 'front';
    const place = typeof part === 'number' ? part : { front: 1, back: 2 }[part];
    return SEEN_RANK - 1 / place;
  };
  return crammable(chosen, list.collection, isTicked || filter.show === 'away')
    .map((listed) => ({ id: listed.card.id, rank: rankOf(listed) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ id }) => id);
}
