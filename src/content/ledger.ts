/** The schemas that track released content: the ledger of IDs and revisions, and the tombstones of removed IDs. */
import * as z from 'zod';
import { revision, schemaKey, slug } from './ids.ts';
import { sharedKeys } from './shared-keys.ts';

/**
 * The kinds of content whose IDs appear in learners' saved progress. Once one of these IDs is released, it must keep
 * its meaning forever.
 */
const releasedKind = z.enum(['card', 'item', 'section', 'concept', 'question', 'puzzle']);

/**
 * The last released revision and digest for each ID. If an author edits the content and forgets to raise its revision,
 * the digest no longer matches.
 */
export const ledger = z.record(slug, z.strictObject({ kind: releasedKind, rev: revision, digest: z.string() }));

/** IDs that were released and later removed. They must never be reused. */
export const tombstonesFile = z.strictObject({
  ...schemaKey,
  tombstones: z
    .array(
      z.strictObject({
        id: sharedKeys.id,
        kind: releasedKind.describe('What the id referred to. A check question or a case is an item.'),
        reason: z.string().describe('Why it was removed.'),
        prompt: z
          .string()
          .optional()
          .describe('The removed card’s prompt, which identifies the card to learners who have studied it.'),
        keyConcept: slug
          .optional()
          .describe(
            'The removed card’s key concept. Learners who had learned the card still count it towards mastery.',
          ),
      }),
    )
    .describe('The ids that were released and then removed. They must never be used again.'),
});

export type ReleasedKind = z.infer<typeof releasedKind>;
export type Ledger = z.infer<typeof ledger>;
export type Tombstone = z.infer<typeof tombstonesFile>['tombstones'][number];
