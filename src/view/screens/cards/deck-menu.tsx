import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { CardFilter } from '#study/cards/card-filter.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { ExportSelectionDialog } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import { RenameDeckDialog } from './deck-renaming.tsx';
import { RemoveDeckDialog, SplitDeckDialog } from './import-dialogs.tsx';
import { optionalCardsDeck, type NamedDeck } from './named-decks.ts';
import { toggleSelecting } from './selection-bar.tsx';

interface DeckMenuProps {
  readonly model: CardsModel;
  readonly list: CardList;
  readonly deck: NamedDeck;
  readonly onNewCard: () => void;
  readonly onClose: () => void;
}

const importDialogs = { remove: RemoveDeckDialog, split: SplitDeckDialog };

/** The "Deck options" menu, and the dialogs that it opens. */
export function DeckMenu({ model, list, deck, onNewCard, onClose }: DeckMenuProps): VNode {
  const { navigation } = useServices();
  // `ask` opens one of the dialogs in place of the menu. They're all for imported decks only, except for 'export'.
  const [activeDialog, ask] = useState<'export' | 'rename' | keyof typeof importDialogs>();
  const { imported } = deck;
  if (activeDialog === 'export') return <ExportSelectionDialog {...{ model, onClose }} />;
  if (activeDialog && imported) {
    if (activeDialog === 'rename') return <RenameDeckDialog {...{ model, imported, onClose }} name={deck.name} />;
    const ImportDialog = importDialogs[activeDialog];
    return (
      <ImportDialog
        {...{ list, onClose }}
        deckImport={imported}
        onApply={(change) => {
          // Removing and splitting both end this deck, so go to the deck list, which offers Undo.
          navigation.replace('/cards/');
          void model.apply(change);
        }}
      />
    );
  }
  const closeThen = (action: () => void) => (): void => {
    onClose();
    action();
  };
  return (
    <Dialog title="Deck options" isOpen closesOnBackdropClick onClose={onClose}>
      <Button onClick={closeThen(onNewCard)}>New card</Button>
      {!model.selectedIds.value && <Button onClick={closeThen(() => toggleSelecting(model))}>Select cards</Button>}
      <Button href={href(`/cards/${serialiseCardFilter(getBrowseFilter(deck))}`)}>Search and filter</Button>
      <Button onClick={() => ask('export')}>Export for Anki</Button>
      {imported && <Button onClick={() => ask('rename')}>Rename deck</Button>}
      {imported?.combinesUnrecordedImports && <Button onClick={() => ask('split')}>Split deck</Button>}
      {imported && <Button onClick={() => ask('remove')}>Remove deck</Button>}
    </Dialog>
  );
}

/** Returns the filter for a deck's cards. Except for "Go deeper", a deck's ID is also a valid value for `from`. */
function getBrowseFilter({ id }: NamedDeck): Partial<CardFilter> {
  return { from: id === optionalCardsDeck.id ? 'optional' : id };
}
