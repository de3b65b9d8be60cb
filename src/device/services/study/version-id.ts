import type { Services } from '../services.ts';

/** Returns an ID that no other device will generate, to use as a text's version or as a new writing's key. */
export const createVersionId = ({ clock, newSeed }: Pick<Services, 'clock' | 'newSeed'>): string =>
  `${clock.now().at.toString(36)}-${newSeed().toString(36)}`;
