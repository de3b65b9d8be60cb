import { useLayoutEffect, useState } from 'preact/hooks';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { parseCardFilter, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import { findRetiredCards, getRetiredCardPath } from '#device/services/cards/retired-cards.ts';
import type { UrlParts } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { CardsModel } from './cards-model.ts';
import { SELECTED_CARDS_KEY } from './cram-round.ts';

/** The unfiltered card list needs a query string too, because a URL without one shows the decks. */
export const ALL_CARDS_QUERY = '?all';

interface CardsUrlState {
  readonly view: 'decks' | 'deck' | 'browser';
  /** Keeps the card list open even if its filter is cleared. */
  readonly stayInList: () => void;
  /** The ID of the card whose details are shown, or an empty string. */
  readonly openId: string;
  readonly setOpenId: (id: string) => void;
}

/**
 * Syncs the filter and the open card with the URL, and the selection with the history entry, so that Back restores
 * them.
 */
export function useCardsUrl(model: CardsModel): CardsUrlState {
  const { navigation } = useServices();
  const [openId, setOpenId] = useState<string>();
  const [hasQuery, setHasQuery] = useState(false);
  const applyUrl = ({ query }: UrlParts): void => {
    const selectedIds = navigation.entryState(SELECTED_CARDS_KEY);
    model.filter.value = parseCardFilter(query);
    model.outcome.value = null;
    setHasQuery(query !== '');
    model.selectedIds.value = selectedIds ? new Set(selectedIds) : null;
    setOpenId(new URLSearchParams(query).get('card') ?? '');
  };
  useLayoutEffect(() => applyUrl(navigation.currentUrl()), []);
  const hasReadUrl = openId !== undefined;
  const selectedIds = model.selectedIds.value;
  const urlParams = { ...model.filter.value, card: openId ?? '' };
  const query = serialiseCardFilter(urlParams) || (hasQuery || selectedIds ? ALL_CARDS_QUERY : '');
  useUrlSync({ query: hasReadUrl ? query : undefined, onChange: applyUrl });
  useLayoutEffect(() => {
    if (hasReadUrl) navigation.setEntryState(SELECTED_CARDS_KEY, selectedIds ? [...selectedIds] : undefined);
  }, [selectedIds]);
  useRetiredCardRedirect(model, urlParams.card);
  const view = urlParams.deck === '' ? 'browser' : 'deck';
  return {
    view: query === '' ? 'decks' : view,
    stayInList: () => setHasQuery(true),
    openId: urlParams.card,
    setOpenId,
  };
}

/**
 * Redirects a link to a card that a course update has retired. The Progress tab shows why, and the learner's wording.
 */
function useRetiredCardRedirect(model: CardsModel, openId: string): void {
  const { navigation } = useServices();
  const collection = model.list.value?.collection;
  const isRetired = collection !== undefined && findRetiredCards(collection).some(({ id }) => id === openId);
  useLayoutEffect(() => {
    if (isRetired) navigation.replace(getRetiredCardPath(openId));
  }, [isRetired]);
}
