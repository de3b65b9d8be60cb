import type { Services } from '../services.ts';

/** Returns a name that no other device will choose, for a version of a text or for the key of a new writing. */
export const createVersionId = ({ clock, newSeed }: Pick<Services, 'clock' | 'newSeed'>): string =>
  `${clock.now().at.toString(36)}-${newSeed().toString(36)}`;
