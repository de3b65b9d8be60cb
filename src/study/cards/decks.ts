/**
 * Every card counts towards exactly one deck, so that the deck totals add up. A deck is a key concept, the course's
 * optional cards, an import, or the cards that the learner wrote.
 */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import type { CardList } from './card-list.ts';
import { isStarted } from './card-status.ts';
import type { StudyCard } from './study-card.ts';

/** The deck of the course's optional cards. */
export const DEEPER_DECK_ID = 'deeper';
export const WRITTEN_DECK_ID = 'written';
export const conceptDeckId = (concept: string): string => `concept:${concept}`;
export const importDeckId = ({ id }: Pick<DeckImport, 'id'>): string => `import:${id}`;

/** Returns the ID of the deck that a card counts towards. If several imports share the card, that's the oldest one. */
export function getCardDeckId(card: StudyCard, imports: readonly DeckImport[]): string {
  if ('keyConcept' in card) return card.isDeeper ? DEEPER_DECK_ID : conceptDeckId(card.keyConcept);
  const key = getOwnCardKey(card.id);
  let oldestImport: DeckImport | undefined;
  for (const deckImport of imports) {
    if (deckImport.keys.has(key) && deckImport.order < (oldestImport?.order ?? Infinity)) oldestImport = deckImport;
  }
  return oldestImport ? importDeckId(oldestImport) : WRITTEN_DECK_ID;
}

export const isCardInImport = ({ keys }: DeckImport, card: StudyCard): boolean =>
  'writing' in card && keys.has(card.writing.key);

/** Returns the names of all the imported decks that contain this card. */
export const listCardDeckNames = (card: StudyCard, { importedDecks }: CardList): readonly string[] =>
  importedDecks.filter((deck) => isCardInImport(deck, card)).map(({ name }) => name);

/**
 * Maps card IDs to the names of their decks in an export, and omits the cards in "Cards you wrote". A card that several
 * imports share takes the name of `openDeckId`, if that's one of them.
 */
export function findExportDeckNames(list: CardList, openDeckId: string): ReadonlyMap<string, string> {
  const openDecks = list.importedDecks.filter((deck) => importDeckId(deck) === openDeckId);
  const decks = [...openDecks, ...list.importedDecks.toSorted((a, b) => a.order - b.order)];
  const conceptNames = new Map(list.collection.deck.concepts.map(({ id, name }) => [id, `Quorum::${name}`]));
  return new Map(
    list.cards.flatMap(({ card }) => {
      const name =
        'keyConcept' in card
          ? conceptNames.get(card.keyConcept)
          : decks.find((deck) => isCardInImport(deck, card))?.name;
      return name === undefined ? [] : [[card.id, name]];
    }),
  );
}

export interface DeckCounts {
  /** How many of the deck's cards are in today's review. */
  readonly today: number;
  /** How many have been started, including suspended ones. */
  readonly started: number;
  /** The total number of cards. */
  readonly cards: number;
}

export const emptyDeckCounts: DeckCounts = { today: 0, started: 0, cards: 0 };

/** Returns the counts by deck ID, omitting decks that no card counts towards. */
export function countCardsByDeck({ cards, imports, collection }: CardList): ReadonlyMap<string, DeckCounts> {
  const todaysCardIds = new Set(getPlannedReviewCards(collection).map(({ card }) => card));
  const countsByDeck = new Map<string, DeckCounts>();
  for (const { card, isDeleted } of cards) {
    if (isDeleted) continue;
    const deckId = getCardDeckId(card, imports);
    const counts = countsByDeck.get(deckId) ?? emptyDeckCounts;
    countsByDeck.set(deckId, {
      today: counts.today + Number(todaysCardIds.has(card.id)),
      started: counts.started + Number(isStarted(card, collection.rows.get(card.id))),
      cards: counts.cards + 1,
    });
  }
  return countsByDeck;
}
