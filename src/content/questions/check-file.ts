/**
 * The schemas for check questions as authors write them. The build turns each question into one item, or two if it has
 * a twin.
 */
import * as z from 'zod';
import { markup, revisionKeys, schemaKey, slug } from '../ids.ts';
import { item, kindsWithTwins } from './item.ts';
import { picture, pictureChange } from '#content/figures/picture.ts';
import { sharedKeys } from '../shared-keys.ts';
import { decidedBy, runDecidedKeys } from '#content/simulations/simulation.ts';

const { single, numeric } = kindsWithTwins;

const pictureOrChange = z.discriminatedUnion('kind', [
  ...picture.options,
  pictureChange.extend({ kind: z.literal('change').optional().describe('Optional.') }),
]);

const solution = single.shape.solution
  .unwrap()
  .extend({
    picture: pictureOrChange
      .optional()
      .describe(
        'A complete picture, or a change to the question’s picture. A change’s meaning is appended to that picture’s meaning.',
      ),
  })
  .optional()
  .describe('How to work out the answer, which is shown afterwards.');

const twinKeys = {
  id: sharedKeys.id,
  ...revisionKeys,
  fact: markup
    .optional()
    .describe(
      'The phrase in the text or prompt that changes. It must appear there exactly once and make sense on its own.',
    ),
  instead: markup.optional().describe('The phrase that replaces it in the twin.'),
  picture: pictureOrChange
    .optional()
    .describe(
      'A change to the question’s picture, or a complete picture. If you set this, you can omit fact and instead.',
    ),
  idea: sharedKeys.idea,
  teaches: single.shape.teaches
    .optional()
    .describe('The block that teaches the twin’s answer, if it differs from the question’s.'),
  card: slug.optional().describe('The id of the card with the twin’s fact, if it differs from the question’s.'),
  solution,
};
const TWIN_DESCRIPTION = 'The same question with one changed fact and another answer. A check asks one of the two.';

const sourceSingleItem = single.extend({
  options: z
    .array(single.shape.options.element.extend(runDecidedKeys))
    .min(2)
    .max(4)
    .describe('The answers to choose from.'),
  decidedBy,
  solution,
  twin: z
    .strictObject({
      ...twinKeys,
      right: slug.optional().describe('The id of the option that is right in the twin, unless a run decides that.'),
      decidedBy,
      whys: z.record(slug, markup).describe('For the id of each option, why it is right or wrong in the twin.'),
    })
    .optional()
    .describe(TWIN_DESCRIPTION),
});

const sourceNumericItem = numeric.extend({
  solution,
  twin: z
    .strictObject({ ...twinKeys, answer: numeric.shape.answer, why: sharedKeys.why, traps: numeric.shape.traps })
    .optional()
    .describe(TWIN_DESCRIPTION),
});

type KindWithoutTwins = Exclude<(typeof item.options)[number], typeof single | typeof numeric>;

/** For these kinds, the source format is the same as the compiled format. */
const kindsWithoutTwins = item.options.filter((kind): kind is KindWithoutTwins => kind !== single && kind !== numeric);

const sourceItem = z.discriminatedUnion('kind', [sourceSingleItem, sourceNumericItem, ...kindsWithoutTwins]);

export const checkFile = z.strictObject({
  ...schemaKey,
  module: sharedKeys.module,
  items: z
    .array(sourceItem)
    .describe('The questions in this file, for the module’s check or for the end of a deeper section.'),
});

export type SourceSingleItem = z.infer<typeof sourceSingleItem>;
export type SourceNumericItem = z.infer<typeof sourceNumericItem>;
export type SourceItem = z.infer<typeof sourceItem>;
