/**
 * Divides the day's new-card limit between the deadline's cards, the other course cards and the learner's own cards.
 */

export interface NewCardSource<Card = string> {
  /** The cards that can be introduced, in order. */
  readonly cards: readonly Card[];
  readonly introducedToday: number;
}

export interface NewCardSources<Card = string> {
  /** The cards covered by the "Ready by" deadline. `perDay` is how many of them it requires today. */
  readonly planned: NewCardSource<Card> & { readonly perDay: number };
  /** The course cards that the deadline doesn't cover. */
  readonly course: NewCardSource<Card>;
  readonly own: NewCardSource<Card>;
}

/**
 * Returns the cards to introduce during the rest of the day. The deadline's cards come first, and count as course
 * cards. After that, course cards and own cards alternate, so each side gets half of `dailyLimit`, plus any that the
 * other side doesn't use. A deadline never takes the own cards' half.
 */
export function allocateNewCards<Card>(
  { planned, course, own }: NewCardSources<Card>,
  dailyLimit: number,
): readonly Card[] {
  const chosenCards = planned.cards.slice(0, Math.max(0, planned.perDay - planned.introducedToday));
  const plannedCount = planned.introducedToday + chosenCards.length;
  let courseCount = Math.min(plannedCount, Math.ceil(dailyLimit / 2)) + course.introducedToday;
  let ownCount = own.introducedToday;
  let courseSlotsLeft = dailyLimit - plannedCount - course.introducedToday;
  const courseCards = course.cards.slice(0, dailyLimit);
  const ownCards = own.cards.slice(0, dailyLimit);
  while (courseCount + ownCount < dailyLimit) {
    const canTakeCourse = courseSlotsLeft > ownCount && courseCards.length > 0;
    const isCourseTurn = canTakeCourse && (courseCount <= ownCount || ownCards.length === 0);
    const card = (isCourseTurn ? courseCards : ownCards).shift();
    if (card === undefined) break;
    chosenCards.push(card);
    if (isCourseTurn) {
      courseCount++;
      courseSlotsLeft--;
    } else ownCount++;
  }
  return chosenCards;
}
