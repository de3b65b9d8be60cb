/**
 * Decides how many of the day's new cards come from each source: the deadline's cards, the other course cards and the
 * learner's own cards.
 */

export interface NewCardSource<Card = string> {
  /** The cards that can be introduced, in order. */
  readonly cards: readonly Card[];
  /** How many cards from this source have already been introduced today. */
  readonly introducedToday: number;
}

export interface NewCardSources<Card = string> {
  /** The cards covered by the "Ready by" deadline. `perDay` is how many of them it requires today. */
  readonly deadline: NewCardSource<Card> & { readonly perDay: number };
  /** The course cards that the deadline doesn't cover. */
  readonly course: NewCardSource<Card>;
  readonly own: NewCardSource<Card>;
}

/**
 * Returns the cards to introduce during the rest of the day. The deadline's cards come first, and count as course
 * cards. After that, course cards and own cards alternate, so each side gets half of `dailyLimit`, plus any that the
 * other side doesn't use.
 *
 * The total can exceed `dailyLimit`, because the deadline gets all it needs but never takes the own cards' half. With a
 * limit of 10, a deadline that needs 8 cards still leaves room for 5 own cards.
 */
export function allocateNewCards<Card>(
  { deadline, course, own }: NewCardSources<Card>,
  dailyLimit: number,
): readonly Card[] {
  const chosenCards = deadline.cards.slice(0, Math.max(0, deadline.perDay - deadline.introducedToday));
  const deadlineCount = deadline.introducedToday + chosenCards.length;
  // The deadline's cards use up at most half of the limit here, so that the own cards keep their half.
  let courseShareUsed = Math.min(deadlineCount, Math.ceil(dailyLimit / 2)) + course.introducedToday;
  let ownCount = own.introducedToday;
  // Unlike `courseShareUsed`, this counts every deadline card.
  let limitMinusCourseCards = dailyLimit - deadlineCount - course.introducedToday;
  const courseCards = course.cards.slice(0, dailyLimit);
  const ownCards = own.cards.slice(0, dailyLimit);
  while (courseShareUsed + ownCount < dailyLimit) {
    // Other course cards are only added while the true total, counting every deadline card, is below the limit.
    const canTakeCourse = limitMinusCourseCards > ownCount && courseCards.length > 0;
    const isCourseTurn = canTakeCourse && (courseShareUsed <= ownCount || ownCards.length === 0);
    const card = (isCourseTurn ? courseCards : ownCards).shift();
    if (card === undefined) break;
    chosenCards.push(card);
    if (isCourseTurn) {
      courseShareUsed++;
      limitMinusCourseCards--;
    } else ownCount++;
  }
  return chosenCards;
}
