import { type Session, getSessionCounts } from '#study/scheduling/session.ts';

/** Says why a review's score has fewer cards than its counter had, or returns '' if it asked them all. */
export function describeEarlyStop(session: Session): string {
  const { at, of } = getSessionCounts(session);
  return at > 0 && at < of ? `The time was up after ${at} of ${of} cards.` : '';
}
