import * as z from 'zod';
import { sharedKeys } from '../shared-keys.ts';

/** An interactive hash ring, where learners add and remove servers A to E and see which keys move. */
export const hashRingBlock = z.strictObject({
  kind: z.literal('hash-ring'),
  id: sharedKeys.id,
  title: sharedKeys.title,
  keyPrefix: z.string().min(1).describe('The keys on the ring are this text followed by a number.'),
  serverPrefix: z
    .string()
    .min(1)
    .describe(
      'A server’s points on the ring are hashes of this text, its letter and a number. Check whether the five servers overlap.',
    ),
});

export type HashRingBlock = z.infer<typeof hashRingBlock>;
