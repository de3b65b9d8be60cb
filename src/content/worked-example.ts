import * as z from 'zod';
import { markup, schemaKey, slug } from './ids.ts';

/** A finished design review: the questions to ask, answered for a common kind of system. */
export const workedExample = z.strictObject({
  id: slug,
  title: z.string(),
  /** What the system does and what it depends on, in two or three sentences. */
  system: markup,
  /** One answer to each of the questions, in their order. */
  answers: z.array(z.strictObject({ question: slug, text: markup })).min(1),
});
export const workedExamplesFile = z.strictObject({ ...schemaKey, workedExamples: z.array(workedExample).min(1) });

export type WorkedExample = z.infer<typeof workedExample>;
