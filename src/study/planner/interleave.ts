/** `card` and `concept` are IDs. */
export interface CardWithConcept {
  readonly card: string;
  readonly concept: string;
}

/** For each concept, the concepts that are often confused with it. */
export type LookAlikes = ReadonlyMap<string, readonly string[]>;

/**
 * Interleaves the cards of different concepts (Rohrer, Dedrick & Stershic 2015). Two cards of the same concept are only
 * adjacent if that's unavoidable, and then only at the end. When there's a choice, concepts that are often confused are
 * placed next to each other. Cards of the same concept keep their order.
 *
 * `previousConcept` is the concept of the card that comes just before this list, or empty if there isn't one.
 */
export function interleaveConcepts<Card extends CardWithConcept>(
  cards: readonly Card[],
  lookAlikes: LookAlikes,
  previousConcept = '',
): Card[] {
  let piles = groupIntoPiles(cards);
  const result: Card[] = [];
  let lastConcept = previousConcept;
  while (piles[0]) {
    const otherPiles = piles.filter(({ concept }) => concept !== lastConcept);
    const largestPile = findLargestPile(otherPiles) ?? piles[0];
    // If a pile has more than half of the remaining cards, we have to draw from it now, or several of its cards would
    // be left in a row at the end.
    const isForced = largestPile.cards.length * 2 > cards.length - result.length;
    const lookAlikePiles = isForced
      ? []
      : otherPiles.filter(({ concept }) => lookAlikes.get(lastConcept)?.includes(concept));
    const pile = findLargestPile(lookAlikePiles) ?? largestPile;
    result.push(pile.cards.shift() as Card);
    lastConcept = pile.concept;
    // Move the pile to the end of the list, or drop it if it's empty.
    piles = piles.filter((candidate) => candidate !== pile);
    if (pile.cards.length > 0) piles.push(pile);
  }
  return result;
}

/** The cards of one concept that are still to be drawn. */
interface Pile<Card> {
  readonly concept: string;
  readonly cards: Card[];
}

function groupIntoPiles<Card extends CardWithConcept>(cards: readonly Card[]): Pile<Card>[] {
  const piles = new Map<string, Pile<Card>>();
  for (const card of cards) {
    const pile = piles.get(card.concept);
    if (pile) pile.cards.push(card);
    else piles.set(card.concept, { concept: card.concept, cards: [card] });
  }
  return [...piles.values()];
}

/** Ties go to the first pile in the list, which is the least recently drawn from. */
const findLargestPile = <Card>(piles: readonly Pile<Card>[]): Pile<Card> | undefined =>
  piles.reduce<Pile<Card> | undefined>(
    (largest, pile) => (largest && largest.cards.length >= pile.cards.length ? largest : pile),
    undefined,
  );
