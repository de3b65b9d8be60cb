/** The decks as the Flashcards screen shows them, with their names and drawings. */
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/reference/concept.ts';
import { DEEPER_DECK_NAME, WRITTEN_DECK_NAME } from '#view/features/card-editor/deck-names.ts';
import { resolveDeckName } from '#study/progress/decks/deck-naming.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList } from '#study/cards/card-list.ts';
import { conceptDeckId, DEEPER_DECK_ID, importDeckId, WRITTEN_DECK_ID } from '#study/cards/decks.ts';
import type { Hue } from '#view/ui/styles/hue.ts';

export interface CardsData {
  readonly modules: readonly ModuleSummary[];
  readonly keyConcepts: readonly Concept[];
}

export interface NamedDeck {
  readonly id: string;
  readonly name: string;
  /** Only set for a key concept's deck. */
  readonly concept?: Concept;
  readonly hue?: Hue | undefined;
  /** Only set for an imported deck. */
  readonly imported?: DeckImport;
}

/** The deck of the course's optional cards. */
export const optionalCardsDeck: NamedDeck = { id: DEEPER_DECK_ID, name: DEEPER_DECK_NAME };
/** The deck of the learner's own cards that weren't imported. */
export const learnerWrittenDeck: NamedDeck = { id: WRITTEN_DECK_ID, name: WRITTEN_DECK_NAME };

export const getDeckPath = ({ id }: NamedDeck): string => `/cards/${serialiseCardFilter({ deck: id })}`;

export const listConceptDecks = ({ keyConcepts, modules }: CardsData): readonly NamedDeck[] =>
  keyConcepts.map((concept) => ({
    id: conceptDeckId(concept.id),
    name: concept.name,
    concept,
    hue: modules.find(({ id }) => id === concept.module)?.hue,
  }));

export const toNamedImportDecks = ({ importedDecks }: CardList): readonly NamedDeck[] =>
  importedDecks.map((imported) => ({ id: importDeckId(imported), name: imported.name, imported }));

/** The imported decks whose cards have all been deleted. They aren't listed, but their pages still open. */
export const listEmptyImportDecks = (list: CardList): readonly NamedDeck[] =>
  list.imports
    .filter(({ id }) => !list.importedDecks.some((deck) => deck.id === id))
    .map((imported) => ({ id: importDeckId(imported), name: getImportDeckName(imported, list), imported }));

export const getImportDeckName = (imported: DeckImport, list: CardList): string =>
  resolveDeckName(imported, list.importedDecks);
