/** The decks as Flashcards shows them, with their names and pictures. */
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import { DEEPER_DECK_NAME, WRITTEN_DECK_NAME } from '#view/features/cards/deck-names.ts';
import { deckNameOf } from '#study/progress/decks/deck-naming.ts';
import type { Import } from '#study/progress/decks/imports.ts';
import { queryOfFilter } from '#device/services/cards/card-filter.ts';
import type { CardList } from '#device/services/cards/card-list.ts';
import { conceptDeck, DEEPER_DECK, importDeck, WRITTEN_DECK } from '#device/services/cards/decks.ts';
import type { Hue } from '#view/ui/styles/hue.ts';

export interface CardsData {
  readonly modules: readonly ModuleSummary[];
  readonly keyConcepts: readonly Concept[];
}

export interface NamedDeck {
  readonly id: string;
  readonly name: string;
  readonly concept?: Concept;
  readonly hue?: Hue | undefined;
  readonly imported?: Import;
}

export const deeperDeck: NamedDeck = { id: DEEPER_DECK, name: DEEPER_DECK_NAME };
export const writtenDeck: NamedDeck = { id: WRITTEN_DECK, name: WRITTEN_DECK_NAME };

export const pathOfDeck = ({ id }: NamedDeck): string => `/cards/${queryOfFilter({ deck: id })}`;

export const conceptDecks = ({ keyConcepts, modules }: CardsData): readonly NamedDeck[] =>
  keyConcepts.map((concept) => ({
    id: conceptDeck(concept.id),
    name: concept.name,
    concept,
    hue: modules.find(({ id }) => id === concept.module)?.hue,
  }));

export const importDecks = ({ importedDecks }: CardList): readonly NamedDeck[] =>
  importedDecks.map((imported) => ({ id: importDeck(imported), name: imported.name, imported }));

export const importName = (imported: Import, list: CardList): string => deckNameOf(imported, list.importedDecks);
