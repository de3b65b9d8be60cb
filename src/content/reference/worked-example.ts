import * as z from 'zod';
import { markup, schemaKey, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

/** A completed design review: the "Questions to ask", answered for a common kind of system. */
export const workedExample = z.strictObject({
  id: sharedKeys.id,
  title: sharedKeys.title,
  system: markup.describe(
    'What the system does and what it depends on, in two or three sentences. Describe a kind of system, and never a company.',
  ),
  answers: z
    .array(
      z.strictObject({ question: slug.describe('The id of a question in questions.json.'), text: sharedKeys.text }),
    )
    .min(1)
    .describe(
      'At most one answer to each of the questions to ask, in their order and with 40 to 70 words. Each mentions something concrete, such as a key, a timeout or a limit. The app skips a question that has no answer.',
    ),
});
export const workedExamplesFile = z.strictObject({
  ...schemaKey,
  workedExamples: z
    .array(workedExample)
    .min(1)
    .describe('Completed design reviews for learners to read before writing their own.'),
});

export type WorkedExample = z.infer<typeof workedExample>;
