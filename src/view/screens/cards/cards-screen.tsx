/**
 * Flashcards has three views: the deck list, one deck, and all cards. They share a route, so the cards only load once.
 */
import type { VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import { formatDocumentTitle, type Screen } from '#view/features/page/screen.ts';
import { emptyCardFilter } from '#study/cards/card-filter.ts';
import { listCardDeckNames } from '#study/cards/decks.ts';
import { href } from '#device/services/browser/navigation-service.ts';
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
  listEmptyImportDecks,
  optionalCardsDeck,
  toNamedImportDecks,
  type NamedDeck,
  getDeckPath,
  learnerWrittenDeck,
} from './named-decks.ts';
import { useCardsUrl } from './use-cards-url.ts';

export const cardsScreen: Screen<CardsData> = {
  load: async (_params, content) => {
    // The third result is unused. Loading the course's cards here makes the page show an error if they're unavailable.
    const [{ modules }, { concepts }] = await Promise.all([content.track(), content.concepts(), content.deck()]);
    return { modules, keyConcepts: concepts.filter(({ isKey }) => isKey) };
  },
  title: () => 'Flashcards',
  View: CardsView,
};

function CardsView({ data }: { readonly data: CardsData }): VNode {
  const { modules } = data;
  const model = useScreenModel(createCardsModel);
  const { view, keepCardListOpen, openCardId, setOpenCardId } = useCardsUrl(model);
  const list = model.list.value;
  const filter = model.filter.value;
  const allDecks = useMemo(
    () => [
      ...listConceptDecks(data),
      optionalCardsDeck,
      learnerWrittenDeck,
      ...(list ? [...toNamedImportDecks(list), ...listEmptyImportDecks(list)] : []),
    ],
    [list],
  );
  const selectedDeck = allDecks.find(({ id }) => id === filter.deck);
  // The view 'decks' is the deck list, 'deck' is one deck's page, and 'browser' is the list of all cards.
  const title = { decks: 'Flashcards', deck: selectedDeck?.name ?? 'Deck', browser: 'All cards' }[view];
  useEffect(() => void (document.title = formatDocumentTitle(title)), [title]);
  const newCardDialog = useNewCardDialog(model, selectedDeck, allDecks);
  // While a very long list is loading, cards can already be opened from its first page.
  const { collection, own: ownCards } = list ?? model.firstPage.value ?? {};
  const displayedCard =
    openCardId === '' ? undefined : (list?.cards ?? ownCards)?.find(({ card }) => card.id === openCardId);
  return (
    // This is an `<article>` because the Orca screen reader jumps to any `select` that appears, unless it's in the same
    // article as the focused element.
    <article
      class={`page ${styles.screen}`}
      data-hue={selectedDeck?.hue ?? modules.find(({ id }) => id === filter.module)?.hue}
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
              <Button variant="quiet" onClick={newCardDialog.open}>
                New card
              </Button>
            </div>
          }
        />
      )}
      {view === 'deck' && (
        <DeckPage
          key={filter.deck}
          {...{ model, data, deck: selectedDeck }}
          onOpenCard={setOpenCardId}
          onNewCard={newCardDialog.open}
        />
      )}
      {view !== 'deck' && (
        <CardBrowser
          {...{ model, modules }}
          deckListView={view === 'decks' && <DeckList {...{ model, data }} />}
          onOpenCard={setOpenCardId}
          onFilter={keepCardListOpen}
        />
      )}
      {newCardDialog.dialog}
      {collection && displayedCard && (
        <CardDetails
          key={openCardId}
          listedCard={displayedCard}
          collection={collection}
          deckNames={list ? listCardDeckNames(displayedCard.card, list) : []}
          onClose={() => setOpenCardId('')}
          onApply={(change) => {
            setOpenCardId('');
            void model.apply(change);
          }}
        />
      )}
    </article>
  );
}

/** Provides the "New card" dialog. The card takes the concept, tag and imported deck of the current list. */
function useNewCardDialog(
  model: CardsModel,
  selectedDeck: NamedDeck | undefined,
  allDecks: readonly NamedDeck[],
): { readonly open: () => void; readonly dialog: VNode | null } {
  const { from: origin, concept, tag } = model.filter.value;
  const listedDeck = selectedDeck ?? allDecks.find(({ id }) => id === origin);
  const targetDeck = listedDeck?.imported ? listedDeck : learnerWrittenDeck;
  const { open, dialog } = useCardDialog((message) => {
    // Outside a deck's page, keep only the filters that the new card is expected to match. Both 'mine' (all own cards)
    // and its deck include it.
    if (!selectedDeck) {
      model.filter.value = {
        ...emptyCardFilter,
        from: ['mine', targetDeck.id].includes(origin) ? origin : '',
        concept,
        tag,
      };
    }
    model.outcome.value = {
      message,
      deckPath: selectedDeck === targetDeck ? undefined : getDeckPath(targetDeck),
    };
    scrollTo(0, 0);
  });
  const initialValues = { concept: selectedDeck?.concept?.id ?? concept, tags: tag === '' ? [] : [tag] };
  const deck = targetDeck.imported && { ...targetDeck.imported, name: targetDeck.name };
  return { open: () => open({ kind: 'new', start: initialValues, deck }), dialog };
}
