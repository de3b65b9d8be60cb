import { useLayoutEffect, useState } from 'preact/hooks';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { parseCardFilter, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import { findRetiredCards, getRetiredCardPath } from '#device/services/cards/retired-cards.ts';
import type { UrlParts } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { CardsModel } from './cards-model.ts';
import { SELECTED_CARDS_KEY } from './cram-round.ts';

/** The list without a filter needs a query too, because the address without one shows the decks. */
export const ALL_CARDS_QUERY = '?all';

interface CardsAddress {
  readonly view: 'decks' | 'deck' | 'browser';
  /** Keeps the list of all cards open even if its filter is emptied. */
  readonly stayInList: () => void;
  /** The card whose details are shown, or an empty text. */
  readonly openId: string;
  readonly setOpenId: (id: string) => void;
}

/** Keeps the filter and the open card in the address, and the ticked cards in its entry, so that going back finds them. */
export function useCardsUrl(model: CardsModel): CardsAddress {
  const { navigation } = useServices();
  const [openId, setOpenId] = useState<string>();
  const [hasQuery, setHasQuery] = useState(false);
  const follow = ({ query }: UrlParts): void => {
    const ticked = navigation.entryState(SELECTED_CARDS_KEY);
    model.filter.value = parseCardFilter(query);
    model.outcome.value = null;
    setHasQuery(query !== '');
    model.ticked.value = ticked ? new Set(ticked) : null;
    setOpenId(new URLSearchParams(query).get('card') ?? '');
  };
  useLayoutEffect(() => follow(navigation.currentUrl()), []);
  const isRead = openId !== undefined;
  const ticked = model.ticked.value;
  const named = { ...model.filter.value, card: openId ?? '' };
  const query = serialiseCardFilter(named) || (hasQuery || ticked ? ALL_CARDS_QUERY : '');
  useUrlSync({ query: isRead ? query : undefined, onChange: follow });
  useLayoutEffect(() => {
    if (isRead) navigation.setEntryState(SELECTED_CARDS_KEY, ticked ? [...ticked] : undefined);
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
