interface Revisioned {
  readonly rev?: string | undefined;
}

/** Returns the revision, which defaults to 1.0. */
export const getRevision = ({ rev }: Revisioned): string => rev ?? '1.0';

/** When a card's major revision goes up, learners start the card again. */
export const getMajorRevision = (content: Revisioned): number => Number.parseInt(getRevision(content), 10);

/** Returns a negative number if `a` is the earlier revision. */
export function compareRevisions(a: string, b: string): number {
  const [majorA = 0, minorA = 0] = a.split('.').map(Number);
  const [majorB = 0, minorB = 0] = b.split('.').map(Number);
  return majorA - majorB || minorA - minorB;
}
