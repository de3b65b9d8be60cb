/** Which cards a round of cramming asks, and in which order. */
import { isOwnCardId, getOwnCardVariant } from '#content/own-cards/own-card-id.ts';
import { isWeakCard } from '#study/progress/memory/weak-card.ts';
import {
  type CardFilter,
  filterCards,
  parseCardFilter,
  serialiseCardFilter,
} from '#device/services/cards/card-filter.ts';
import type { CardList, ListedCard } from '#device/services/cards/card-list.ts';
import { getCardStatus } from '#device/services/cards/card-status.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/device/navigation-service.ts';
import { saveCramRound, loadCramRound } from './saved-rounds.ts';

/** Ticked cards are too many for an address, so the list hands them over to the history entry of the round. */
export const SELECTED_CARDS_QUERY = '?ticked';
export const SELECTED_CARDS_KEY: HistoryStateKey<readonly string[]> = { name: 'tickedCards' };

export function handOverSelectedCards(navigation: NavigationService, ids: readonly string[]): void {
  navigation.setNextEntryState(SELECTED_CARDS_KEY, ids);
  const handedOver = new Set(ids);
  const kept = loadCramRound(SELECTED_CARDS_QUERY)?.ids ?? [];
  if (kept.length !== handedOver.size || kept.some((id) => !handedOver.has(id)))
    saveCramRound(SELECTED_CARDS_QUERY, null);
}

/** Cards that are put away are only crammed if the learner has asked for exactly them. */
export const filterCrammableCards = (
  cards: readonly ListedCard[],
  { rows }: CardList['collection'],
  withPutAway: boolean,
) => cards.filter(({ card, isDeleted }) => !isDeleted && (withPutAway || rows.get(card.id)?.isSuspended !== true));

/** Whoever crams a whole module or everything gets the core first, because the checks ask nothing else. */
export const shouldStartWithCore = (filter: CardFilter): boolean =>
  serialiseCardFilter({ ...filter, module: '' }) === '';

/** Each group of cards has a range of ranks that is 1 wide: often missed from 0, unseen from 2, and seen from 3. */
const SEEN_RANK = 3;
const OPTIONAL_RANK = 5;

/**
 * The ids of the cards that an address asks for. Time may run out, so the weakest come first: those that are often missed,
 * then unseen ones, then the others by how far they have faded, and last the unseen cards of optional sections.
 */
export function selectCardsToCram(list: CardList, query: string, ticked: readonly string[] = []): readonly string[] {
  const handedOver = new Set(ticked);
  const { rows, today } = list.collection;
  const filter = parseCardFilter(query);
  const isTicked = query === SELECTED_CARDS_QUERY;
  const chosen = isTicked ? list.cards.filter(({ card }) => handedOver.has(card.id)) : filterCards(list, filter);
  const rankOf = ({ card }: ListedCard): number => {
    const row = rows.get(card.id);
    const status = getCardStatus(card, row, today);
    if (status.kind === 'learning') return status.recall + (isWeakCard(row) ? 0 : SEEN_RANK);
    if ('isDeeper' in card) return OPTIONAL_RANK;
    // The cards of one text give each other away, so they are kept apart.
    const part = isOwnCardId(card.id) ? getOwnCardVariant(card.id) : 'front';
    const place = typeof part === 'number' ? part : { front: 1, back: 2 }[part];
    return SEEN_RANK - 1 / place;
  };
  return filterCrammableCards(chosen, list.collection, isTicked || filter.show === 'away')
    .map((listed) => ({ id: listed.card.id, rank: rankOf(listed) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ id }) => id);
}
