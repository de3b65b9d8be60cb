import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { type CardFilter, serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { ExportSelectionDialog } from './cards-footer.tsx';
import type { CardsModel } from './cards-model.ts';
import { RenameDeckDialog } from './deck-renaming.tsx';
import { RemoveDeckDialog, SplitDeckDialog } from './import-dialogs.tsx';
import { deeperDeck, type NamedDeck } from './named-decks.ts';
import { toggleSelecting } from './selection-bar.tsx';

interface DeckMenuProps {
  readonly model: CardsModel;
  readonly list: CardList;
  readonly deck: NamedDeck;
  readonly onNewCard: () => void;
  readonly onClose: () => void;
}

const importDialogs = { remove: RemoveDeckDialog, split: SplitDeckDialog };

/** What else can be done with a deck. */
export function DeckMenu({ model, list, deck, onNewCard, onClose }: DeckMenuProps): VNode {
  const { navigation } = useServices();
  const [asked, ask] = useState<'export' | 'rename' | keyof typeof importDialogs>();
  const { imported } = deck;
  if (asked === 'export') return <ExportSelectionDialog {...{ model, onClose }} />;
  if (asked && imported) {
    if (asked === 'rename') return <RenameDeckDialog {...{ model, imported, onClose }} name={deck.name} />;
    const ImportDialog = importDialogs[asked];
    return (
      <ImportDialog
        {...{ list, onClose }}
        chosen={imported}
        onApply={(change) => {
          // Either change ends this deck, so its Undo is offered among the decks.
          navigation.replace('/cards/');
          void model.apply(change);
        }}
      />
    );
  }
  const closeAnd = (act: () => void) => (): void => {
    onClose();
    act();
  };
  return (
    <Dialog title="Deck options" isOpen closesOnBackdropClick onClose={onClose}>
      <Button onClick={closeAnd(onNewCard)}>New card</Button>
      {!model.ticked.value && <Button onClick={closeAnd(() => toggleSelecting(model))}>Select cards</Button>}
      <Button href={href(`/cards/${serialiseCardFilter(browseFilterOf(deck))}`)}>Search and filter</Button>
      <Button onClick={() => ask('export')}>Export for Anki</Button>
      {imported && <Button onClick={() => ask('rename')}>Rename deck</Button>}
      {imported?.isJoined && <Button onClick={() => ask('split')}>Split deck</Button>}
      {imported && <Button onClick={() => ask('remove')}>Remove deck</Button>}
    </Dialog>
  );
}

/** The ids of the other decks are also values of the filter `from`. */
function browseFilterOf({ id }: NamedDeck): Partial<CardFilter> {
  return { from: id === deeperDeck.id ? 'optional' : id };
}
