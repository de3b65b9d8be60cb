/**
 * Flashcards has three views: the deck list, one deck, and all cards. They share a route, so the cards only load once.
 */
import type { VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { useCardDialog } from '#view/features/cards/use-card-dialog.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import { formatDocumentTitle, type Screen } from '#view/features/page/screen.ts';
import { emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { listCardDeckNames } from '#device/services/cards/decks.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CardBrowser } from './card-browser.tsx';
import { CardDetails } from './card-details.tsx';
import { type CardsModel, createCardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';
import { DeckList } from './deck-list.tsx';
import { DeckPage } from './deck-page.tsx';
import {
  type CardsData,
  listConceptDecks,
  deeperDeck,
  toNamedImportDecks,
  type NamedDeck,
  getDeckPath,
  writtenDeck,
} from './named-decks.ts';
import { useCardsUrl } from './use-cards-url.ts';

export const cardsScreen: Screen<CardsData> = {
  load: async (_params, content) => {
    // The model reads the deck itself. Loading it here too means that the page shows an error if it's unavailable.
    const [{ modules }, { concepts }] = await Promise.all([content.track(), content.concepts(), content.deck()]);
    return { modules, keyConcepts: concepts.filter(({ isKey }) => isKey) };
  },
  title: () => 'Flashcards',
  View: CardsView,
};

function CardsView({ data }: { readonly data: CardsData }): VNode {
  const { modules } = data;
  const model = useScreenModel(createCardsModel);
  const { view, stayInList, openId, setOpenId } = useCardsUrl(model);
  const list = model.list.value;
  const filter = model.filter.value;
  const decks = useMemo(
    () => [...listConceptDecks(data), deeperDeck, writtenDeck, ...(list ? toNamedImportDecks(list) : [])],
    [list],
  );
  const deck = decks.find(({ id }) => id === filter.deck);
  const title = { decks: 'Flashcards', deck: deck?.name ?? 'Deck', browser: 'All cards' }[view];
  useEffect(() => void (document.title = formatDocumentTitle(title)), [title]);
  const newCard = useNewCard(model, deck);
  const { collection, own: ownCards } = list ?? model.firstPage.value ?? {};
  const openCard = openId === '' ? undefined : (list?.cards ?? ownCards)?.find(({ card }) => card.id === openId);
  return (
    // The Orca screen reader jumps to any `select` that appears, unless it's in the same article as the focused
    // element.
    <article
      class={`page ${styles.screen}`}
      data-hue={deck?.hue ?? modules.find(({ id }) => id === filter.module)?.hue}
      data-columns
    >
      {view !== 'deck' && (
        <PageHeader
          title={title}
          back={view === 'decks' ? { path: '/practise/', name: 'Practise' } : { path: '/cards/', name: 'Flashcards' }}
          end={
            <div class={styles.adding}>
              <Button variant="quiet" href={href('/cards/import/')}>
                Import
              </Button>
              <Button variant="quiet" onClick={newCard.open}>
                New card
              </Button>
            </div>
          }
        />
      )}
      {view === 'deck' && (
        <DeckPage key={filter.deck} {...{ model, data, deck }} onOpenCard={setOpenId} onNewCard={newCard.open} />
      )}
      {view !== 'deck' && (
        <CardBrowser
          {...{ model, modules }}
          decks={view === 'decks' && <DeckList {...{ model, data }} />}
          onPress={setOpenId}
          onFilter={stayInList}
        />
      )}
      {newCard.dialog}
      {collection && openCard && (
        <CardDetails
          key={openId}
          listed={openCard}
          collection={collection}
          deckNames={list ? listCardDeckNames(openCard.card, list) : []}
          onClose={() => setOpenId('')}
          onApply={(change) => {
            setOpenId('');
            void model.apply(change);
          }}
        />
      )}
    </article>
  );
}

/** Provides the "New card" dialog, which is prefilled with the concept and tag of the current list. */
function useNewCard(
  model: CardsModel,
  deck: NamedDeck | undefined,
): { readonly open: () => void; readonly dialog: VNode | null } {
  const { from, concept, tag } = model.filter.value;
  const { open, dialog } = useCardDialog((message) => {
    // Clear the other filters, because they could hide the new card.
    if (!deck) {
      model.filter.value = {
        ...emptyCardFilter,
        from: ['mine', writtenDeck.id].includes(from) ? from : '',
        concept,
        tag,
      };
    }
    model.outcome.value = { message, deckPath: deck === writtenDeck ? undefined : getDeckPath(writtenDeck) };
    scrollTo(0, 0);
  });
  const initialValues = { concept: deck?.concept?.id ?? concept, tags: tag === '' ? [] : [tag] };
  return { open: () => open({ kind: 'new', start: initialValues }), dialog };
}
