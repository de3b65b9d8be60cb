import { useLayoutEffect, useState } from 'preact/hooks';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { parseCardFilter, serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import { findRetiredCards, getRetiredCardPath } from '#study/cards/retired-cards.ts';
import type { UrlParts } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import type { CardsModel } from './cards-model.ts';
import { SELECTED_CARDS_KEY } from './cram-round.ts';

/** The unfiltered card list needs a query string too, because a URL without one shows the decks. */
export const ALL_CARDS_QUERY = '?all';

interface CardsUrlState {
  /** 'decks' is the deck list, 'deck' is one deck's page, and 'browser' is the list of all cards. */
  readonly view: 'decks' | 'deck' | 'browser';
  /** Keeps the card list open even if its filter is cleared. */
  readonly keepCardListOpen: () => void;
  /** The ID of the card whose details are shown, or an empty string. */
  readonly openCardId: string;
  readonly setOpenCardId: (id: string) => void;
}

/**
 * Syncs the filter and the open card with the URL, and the selection with the history entry, so that Back restores
 * them.
 */
export function useCardsUrl(model: CardsModel): CardsUrlState {
  const { navigation } = useServices();
  // This is `undefined` until the URL has been read, so that we don't overwrite the URL with the initial, empty filter.
  const [openCardId, setOpenCardId] = useState<string>();
  // While this is set, an empty filter shows all cards instead of the deck list.
  const [keepsCardListOpen, setKeepsCardListOpen] = useState(false);
  const applyUrl = ({ query }: UrlParts): void => {
    const savedSelectedIds = navigation.entryState(SELECTED_CARDS_KEY);
    model.filter.value = parseCardFilter(query);
    model.outcome.value = null;
    setKeepsCardListOpen(query !== '');
    model.selectedIds.value = savedSelectedIds ? new Set(savedSelectedIds) : null;
    setOpenCardId(new URLSearchParams(query).get('card') ?? '');
  };
  useLayoutEffect(() => applyUrl(navigation.currentUrl()), []);
  const hasReadUrl = openCardId !== undefined;
  const selectedIds = model.selectedIds.value;
  const urlParams = { ...model.filter.value, card: openCardId ?? '' };
  const query = serialiseCardFilter(urlParams) || (keepsCardListOpen || selectedIds ? ALL_CARDS_QUERY : '');
  useUrlSync({ query: hasReadUrl ? query : undefined, onChange: applyUrl });
  useLayoutEffect(() => {
    if (hasReadUrl) navigation.setEntryState(SELECTED_CARDS_KEY, selectedIds ? [...selectedIds] : undefined);
  }, [selectedIds]);
  useRetiredCardRedirect(model, urlParams.card);
  const viewIfFiltered = urlParams.deck === '' ? 'browser' : 'deck';
  return {
    view: query === '' ? 'decks' : viewIfFiltered,
    keepCardListOpen: () => setKeepsCardListOpen(true),
    openCardId: urlParams.card,
    setOpenCardId,
  };
}

/**
 * If the URL opens a card that the learner has studied or edited, but a course update has since retired, this redirects
 * to the card's entry in the Progress tab. That shows why it was retired, and the learner's wording.
 */
function useRetiredCardRedirect(model: CardsModel, openCardId: string): void {
  const { navigation } = useServices();
  const collection = model.list.value?.collection;
  const isRetired = collection !== undefined && findRetiredCards(collection).some(({ id }) => id === openCardId);
  useLayoutEffect(() => {
    if (isRetired) navigation.replace(getRetiredCardPath(openCardId));
  }, [isRetired]);
}
