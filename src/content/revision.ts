interface Revised {
  readonly rev?: string | undefined;
}

/** The revision as written, or 1.0 if there is none. */
export const getRevision = ({ rev }: Revised): string => rev ?? '1.0';

/** The major part of a revision. If it rises, learners start the card again. */
export const getMajorRevision = (thing: Revised): number => Number.parseInt(getRevision(thing), 10);

/** Returns a negative number if `one` is the earlier revision. */
export function compareRevisions(one: string, other: string): number {
  const [oneMajor = 0, oneMinor = 0] = one.split('.').map(Number);
  const [otherMajor = 0, otherMinor = 0] = other.split('.').map(Number);
  return oneMajor - otherMajor || oneMinor - otherMinor;
}
