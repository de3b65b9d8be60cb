import type { DeckCard } from '#content/compiled.ts';
import type { Tombstone } from '#content/ledger.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';

export interface CardsPart {
  readonly kind: 'cards';
  readonly isStarted: boolean;
  readonly isDone: boolean;
  /** The number of the concept's main cards, leaving out suspended ones. */
  readonly cardCount: number;
  /** How many of those the learner has seen. */
  readonly seenCount: number;
  /** This includes suspended, optional and retired cards, so it can exceed `cardCount`. */
  readonly learnedCount: number;
  /** How many have to be learned for the part to be done. */
  readonly neededCount: number;
}

/** The share of a concept's main cards that must be learned. */
export const LEARNED_SHARE = { count: 3, outOf: 4 };

export const isCardLearned = (row: CardRow | undefined): boolean => row?.learning === 'learned';

/** Whether the card has a schedule, which it loses when it's reset or has a major revision. */
export const isCardStarted = (card: DeckCard, row: CardRow | undefined): boolean =>
  Boolean(row?.memory && row.major >= getMajorRevision(card));

/** `conceptCards` are all the cards that belong to the key concept, including optional ones. */
export function computeCardsPart(
  conceptCards: readonly DeckCard[],
  retiredCards: readonly Tombstone[],
  rows: ReadonlyMap<string, CardRow>,
): CardsPart | undefined {
  const mainCards = selectMeasuredCards(conceptCards).filter(({ id }) => !rows.get(id)?.isSuspended);
  const learnedCount = [...conceptCards, ...retiredCards].filter(({ id }) => isCardLearned(rows.get(id))).length;
  if (mainCards.length === 0 && learnedCount === 0) return undefined;
  const seenCount = mainCards.filter(({ id }) => rows.get(id)?.learning !== undefined).length;
  const neededCount = Math.ceil((mainCards.length * LEARNED_SHARE.count) / LEARNED_SHARE.outOf);
  return {
    kind: 'cards',
    isStarted: seenCount + learnedCount > 0,
    isDone: learnedCount >= neededCount,
    cardCount: mainCards.length,
    seenCount,
    learnedCount,
    neededCount,
  };
}
