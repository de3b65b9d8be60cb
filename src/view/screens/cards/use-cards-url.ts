import { useLayoutEffect, useState } from 'preact/hooks';
import { useAddress } from '#view/features/page/use-url-sync.ts';
import { filterOfQuery, queryOfFilter } from '#device/services/cards/card-filter.ts';
import { findRetiredCards, getRetiredCardPath } from '#device/services/cards/retired-cards.ts';
import type { Address } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { CardsModel } from './cards-model.ts';
import { TICKED_CARDS } from './cram-round.ts';

/** The list without a filter needs a query too, because the address without one shows the decks. */
export const ALL_QUERY = '?all';

interface CardsAddress {
  readonly view: 'decks' | 'deck' | 'browser';
  /** Keeps the list of all cards open even if its filter is emptied. */
  readonly stayInList: () => void;
  /** The card whose details are shown, or an empty text. */
  readonly openId: string;
  readonly setOpenId: (id: string) => void;
}

/** Keeps the filter and the open card in the address, and the ticked cards in its entry, so that going back finds them. */
export function useCardsAddress(model: CardsModel): CardsAddress {
  const { navigation } = useServices();
  const [openId, setOpenId] = useState<string>();
  const [hasQuery, setHasQuery] = useState(false);
  const follow = ({ query }: Address): void => {
    const ticked = navigation.entryState(TICKED_CARDS);
    model.filter.value = filterOfQuery(query);
    model.outcome.value = null;
    setHasQuery(query !== '');
    model.ticked.value = ticked ? new Set(ticked) : null;
    setOpenId(new URLSearchParams(query).get('card') ?? '');
  };
  useLayoutEffect(() => follow(navigation.address()), []);
  const isRead = openId !== undefined;
  const ticked = model.ticked.value;
  const named = { ...model.filter.value, card: openId ?? '' };
  const query = queryOfFilter(named) || (hasQuery || ticked ? ALL_QUERY : '');
  useAddress({ query: isRead ? query : undefined, onChange: follow });
  useLayoutEffect(() => {
    if (isRead) navigation.setEntryState(TICKED_CARDS, ticked ? [...ticked] : undefined);
  }, [ticked]);
  useRetiredCardRedirect(model, named.card);
  const view = named.deck === '' ? 'browser' : 'deck';
  return { view: query === '' ? 'decks' : view, stayInList: () => setHasQuery(true), openId: named.card, setOpenId };
}

/** A link to a card that an update has retired leads to Progress, which has the reason and the learner's wording. */
function useRetiredCardRedirect(model: CardsModel, openId: string): void {
  const { navigation } = useServices();
  const collection = model.list.value?.collection;
  const isRetired = collection !== undefined && findRetiredCards(collection).some(({ id }) => id === openId);
  useLayoutEffect(() => {
    if (isRetired) navigation.replace(getRetiredCardPath(openId));
  }, [isRetired]);
}
