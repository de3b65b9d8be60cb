/**
 * Every card counts in exactly one deck, so the decks add up: a key concept, the course's optional cards, an import, or
 * the cards that the learner wrote.
 */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { DeckImport } from '#study/progress/decks/imports.ts';
import { getPlannedReviewCards } from '#study/planner/day-plan.ts';
import type { CardList } from './card-list.ts';
import { isStarted } from './card-status.ts';
import type { StudyCard } from './study-card.ts';

export const DEEPER_DECK_ID = 'deeper';
export const WRITTEN_DECK_ID = 'written';
export const conceptDeckId = (concept: string): string => `concept:${concept}`;
export const importDeckId = ({ id }: Pick<DeckImport, 'id'>): string => `import:${id}`;

/** The id of the deck that a card counts in. A card that several imports share counts in the oldest. */
export function getCardDeckId(card: StudyCard, imports: readonly DeckImport[]): string {
  if ('keyConcept' in card) return card.isDeeper ? DEEPER_DECK_ID : conceptDeckId(card.keyConcept);
  const key = getOwnCardKey(card.id);
  let oldest: DeckImport | undefined;
  for (const each of imports) if (each.keys.has(key) && each.order < (oldest?.order ?? Infinity)) oldest = each;
  return oldest ? importDeckId(oldest) : WRITTEN_DECK_ID;
}

export const isCardInImport = ({ keys }: DeckImport, card: StudyCard): boolean =>
  'writing' in card && keys.has(card.writing.key);

/** The names of all imported decks that list this card. */
export const listCardDeckNames = (card: StudyCard, { importedDecks }: CardList): readonly string[] =>
  importedDecks.filter((deck) => isCardInImport(deck, card)).map(({ name }) => name);

export interface DeckCounts {
  /** The deck's share of today's review. */
  readonly today: number;
  readonly started: number;
  readonly cards: number;
}

export const emptyDeckCounts: DeckCounts = { today: 0, started: 0, cards: 0 };

/** By deck id. A deck in which no card counts is left out. */
export function countCardsByDeck({ cards, imports, collection }: CardList): ReadonlyMap<string, DeckCounts> {
  const asked = new Set(getPlannedReviewCards(collection).map(({ card }) => card));
  const decks = new Map<string, DeckCounts>();
  for (const { card, isDeleted } of cards) {
    if (isDeleted) continue;
    const id = getCardDeckId(card, imports);
    const before = decks.get(id) ?? emptyDeckCounts;
    decks.set(id, {
      today: before.today + Number(asked.has(card.id)),
      started: before.started + Number(isStarted(card, collection.rows.get(card.id))),
      cards: before.cards + 1,
    });
  }
  return decks;
}
