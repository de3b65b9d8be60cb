import * as z from 'zod';
import { schemaKey } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

export const source = z.strictObject({
  id: sharedKeys.id,
  title: sharedKeys.title,
  author: z.string().describe('Who wrote it.'),
  year: z.int().describe('The year in which it was published.'),
  kind: z
    .enum(['paper', 'postmortem', 'documentation', 'book', 'talk', 'article', 'bug-report'])
    .describe('What sort of publication it is.'),
  url: z.url().optional().describe('Where it can be read.'),
  checked: z.iso.date().describe('The day on which the facts were last checked against it, as YYYY-MM-DD.'),
  provenance: z
    .enum(['primary', 'secondary'])
    .describe(
      'It is primary if it comes from the people who did the work, and secondary if others report it or the original could not be reached.',
    ),
  note: z.string().optional().describe('How the source was checked, if not by reading it.'),
});
export const sourcesFile = z.strictObject({
  ...schemaKey,
  sources: z.array(source).describe('The sources in this file, sorted by id.'),
});

export type Source = z.infer<typeof source>;
