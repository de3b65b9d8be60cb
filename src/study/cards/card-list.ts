import type { Collection } from '#study/planner/collection.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import type { StudyCard } from './study-card.ts';

export interface ListedCard {
  readonly card: StudyCard;
  /** The card's searchable text, normalised by `normaliseCardSearchText`. */
  readonly searchText: string;
  /** The label of the import that added the card, or an empty string if it wasn't imported. */
  readonly importLabel: string;
  /** A deleted card is only listed so that it can be restored. */
  readonly isDeleted: boolean;
}

export interface ImportedDeck extends DeckImport {
  /** The display name, which is unique among the imported decks. */
  readonly name: string;
}

export interface CardList {
  /** The learner's own cards, newest first, followed by the course's cards in teaching order. */
  readonly cards: readonly ListedCard[];
  /** Just the learner's own cards. */
  readonly own: readonly ListedCard[];
  /** Every import, including those with no cards left. */
  readonly imports: readonly DeckImport[];
  /** The imports that still have cards. */
  readonly importedDecks: readonly ImportedDeck[];
  readonly collection: Collection;
}

/** Returns the distinct writings that the own cards in the list were generated from. */
export const getOwnCardWritings = (listedCards: readonly ListedCard[]): readonly WritingRow[] => [
  ...new Set(listedCards.flatMap(({ card }) => ('writing' in card ? card.writing : []))),
];

/** Lowercases the text and strips accents and vowel marks, as the main search does, so that "cafe" finds "Café". */
export const normaliseCardSearchText = (text: string): string =>
  text.toLowerCase().normalize('NFD').replaceAll(/\p{M}/gu, '');
