import * as z from 'zod';
import { paragraphRef, schemaKey, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

/** Drill families are written in code. This entry says where one of them belongs in a course. */
const familyPlacement = z.strictObject({
  id: slug.describe('The id of a family in src/study/drills/catalog.ts.'),
  module: sharedKeys.module,
  objective: slug.describe('The id of the objective in module.json that this tests.'),
  concept: sharedKeys.concept,
  teaches: paragraphRef.describe(
    'The block that teaches the answer, as section-id#block-id or concept/concept-id#paragraph-id.',
  ),
  idea: sharedKeys.idea,
  cards: z
    .tuple([slug], slug)
    .describe(
      'The ids of the cards whose rule the drills apply. After a wrong answer, the first card comes back the next day.',
    ),
  isPracticeOnly: z
    .boolean()
    .optional()
    .describe(
      'Keeps the family out of new checks, because a deeper section teaches it or its drills can be solved without the module.',
    ),
});

export const drillsFile = z.strictObject({
  ...schemaKey,
  drills: z
    .array(familyPlacement)
    .describe('The families of drills that this course uses, in the order in which it teaches their rules.'),
});
