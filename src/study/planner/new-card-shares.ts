/** Shares the day's new cards between the course, the learner's own cards and the cards that have a deadline. */

export interface NewCardSource<Card = string> {
  /** The cards that may be introduced, in their order. */
  readonly cards: readonly Card[];
  readonly introducedToday: number;
}

export interface NewCardSources<Card = string> {
  /** The cards that "Ready by" applies to, and how many of them its plan wants today. */
  readonly planned: NewCardSource<Card> & { readonly perDay: number };
  /** The other cards of the course. */
  readonly course: NewCardSource<Card>;
  readonly own: NewCardSource<Card>;
}

/**
 * The cards to introduce in the rest of the day. Planned cards come first, and count as the course's. Then the course
 * and the own cards take turns, so each gets half of `perDay`, and what one does not use goes to the other. A plan never
 * takes the half that belongs to the own cards.
 */
export function allocateNewCards<Card>(
  { planned, course, own }: NewCardSources<Card>,
  perDay: number,
): readonly Card[] {
  const chosen = planned.cards.slice(0, Math.max(0, planned.perDay - planned.introducedToday));
  const byPlan = planned.introducedToday + chosen.length;
  let ofCourse = Math.min(byPlan, Math.ceil(perDay / 2)) + course.introducedToday;
  let ofOwn = own.introducedToday;
  let courseRoom = perDay - byPlan - course.introducedToday;
  const courseCards = course.cards.slice(0, perDay);
  const ownCards = own.cards.slice(0, perDay);
  while (ofCourse + ofOwn < perDay) {
    const canTakeCourse = courseRoom > ofOwn && courseCards.length > 0;
    const isCourse = canTakeCourse && (ofCourse <= ofOwn || ownCards.length === 0);
    const card = (isCourse ? courseCards : ownCards).shift();
    if (card === undefined) break;
    chosen.push(card);
    if (isCourse) {
      ofCourse++;
      courseRoom--;
    } else ofOwn++;
  }
  return chosen;
}
