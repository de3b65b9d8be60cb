export interface NewCardSource<Card> {
  /** The cards that can be introduced, in order. */
  readonly cards: readonly Card[];
  /** How many cards from this source have already been introduced today. */
  readonly introducedToday: number;
}

/**
 * Returns the cards to introduce during the rest of the day. Course cards and own cards alternate, so each side gets
 * half of `limit`, plus any that the other side doesn't use.
 */
export function allocateNewCards<Card>(
  course: NewCardSource<Card>,
  own: NewCardSource<Card>,
  limit: number,
): readonly Card[] {
  return [course, own]
    .flatMap(({ cards, introducedToday }) =>
      cards.slice(0, limit).map((card, index) => ({ card, turn: introducedToday + index })),
    )
    .sort((a, b) => a.turn - b.turn)
    .slice(0, Math.max(0, limit - course.introducedToday - own.introducedToday))
    .map(({ card }) => card);
}
