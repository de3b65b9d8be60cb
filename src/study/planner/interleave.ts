export interface CardWithConcept {
  readonly card: string;
  readonly concept: string;
}

/** For each concept, the concepts that are often confused with it. */
export type LookAlikes = ReadonlyMap<string, readonly string[]>;

/**
 * Mixes the cards of different concepts (Rohrer, Dedrick & Stershic 2015). Two cards of the same concept follow each
 * other only if that cannot be avoided, and then only at the end. Where this leaves a choice, concepts that are often
 * confused come next to each other. Cards of the same concept keep their order. `after` is the concept before the first
 * card.
 */
export function interleaveConcepts<Card extends CardWithConcept>(
  cards: readonly Card[],
  lookAlikes: LookAlikes,
  after = '',
): Card[] {
  let piles = pilesOf(cards);
  const result: Card[] = [];
  let last = after;
  while (piles[0]) {
    const others = piles.filter(({ concept }) => concept !== last);
    const largest = largestOf(others) ?? piles[0];
    // If a pile has more than half of the remaining cards, we have to draw from it now, or several of its cards would
    // be left in a row at the end.
    const isForced = largest.cards.length * 2 > cards.length - result.length;
    const partners = isForced ? [] : others.filter(({ concept }) => lookAlikes.get(last)?.includes(concept));
    const pile = largestOf(partners) ?? largest;
    result.push(pile.cards.shift() as Card);
    last = pile.concept;
    piles = piles.filter((other) => other !== pile);
    if (pile.cards.length > 0) piles.push(pile);
  }
  return result;
}

/** The cards of one concept that are still to be drawn. */
interface Pile<Card> {
  readonly concept: string;
  readonly cards: Card[];
}

function pilesOf<Card extends CardWithConcept>(cards: readonly Card[]): Pile<Card>[] {
  const piles = new Map<string, Pile<Card>>();
  for (const card of cards) {
    const pile = piles.get(card.concept);
    if (pile) pile.cards.push(card);
    else piles.set(card.concept, { concept: card.concept, cards: [card] });
  }
  return [...piles.values()];
}

/** The largest pile. Of equally large ones it is the first, which was drawn from longest ago. */
const largestOf = <Card>(piles: readonly Pile<Card>[]): Pile<Card> | undefined =>
  piles.reduce<Pile<Card> | undefined>(
    (largest, pile) => (largest && largest.cards.length >= pile.cards.length ? largest : pile),
    undefined,
  );
