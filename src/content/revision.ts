interface Revisioned {
  readonly rev?: string | undefined;
}

/** Returns the revision, which defaults to 1.0. */
export const getRevision = ({ rev }: Revisioned): string => rev ?? '1.0';

/**
 * Returns the major revision, such as 2 for `2.1`. When a card's major revision goes up, learners start the card again.
 */
export const getMajorRevision = (content: Revisioned): number => Number.parseInt(getRevision(content), 10);

/** A comparator that sorts earlier revisions first. */
export function compareRevisions(a: string, b: string): number {
  const [majorA = 0, minorA = 0] = a.split('.').map(Number);
  const [majorB = 0, minorB = 0] = b.split('.').map(Number);
  return majorA - majorB || minorA - minorB;
}
