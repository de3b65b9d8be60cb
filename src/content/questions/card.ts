import * as z from 'zod';
import { drawing } from '#content/figures/drawing.ts';
import { markup, paragraphRef, recordIds, revisionKeys, schemaKey, slug } from '../ids.ts';
import { logs, sequence, table, type StepPicture } from '#content/figures/picture.ts';
import { sharedKeys } from '../shared-keys.ts';

/** A small diagram of a card's answer. */
const cardFigure = z.discriminatedUnion('kind', [
  sequence,
  table,
  logs,
  z.strictObject({ kind: z.literal('drawing'), drawing }),
]);

/** One fact to remember. A cloze card has no `answer`, because its prompt contains the answer as {{hidden words}}. */
export const card = z.strictObject({
  id: sharedKeys.id,
  ...revisionKeys,
  concept: sharedKeys.concept,
  heading: z
    .string()
    .min(1)
    .optional()
    .describe('A few words, without markup, to show with the answer if the name of the card’s concept would mislead.'),
  paragraph: paragraphRef.describe(
    'The paragraph that teaches the card, as section-id#block-id, concept/concept-id#paragraph-id or outage/outage-id#lesson. A card is never shown before its paragraph.',
  ),
  sources: z
    .array(slug)
    .default([])
    .describe(
      'The ids of the sources that support the fact. Leave it empty only for common knowledge, in which case the card can’t have a measured number and its paragraph can’t cite a source.',
    ),
  records: recordIds,
  angle: z
    .enum(['definition', 'case', 'contrast', 'why'])
    .default('definition')
    .describe('A note for authors on how the card tests its idea. The app doesn’t use it.'),
  isOutsideMastery: z
    .literal(true)
    .optional()
    .describe(
      'The card joins the reviews like any other, but doesn’t raise the number that mastering its key concept needs, so adding it never takes mastery away.',
    ),
  prompt: markup.describe('The front of the card. A cloze contains its answer once, as {{hidden words}}.'),
  answer: markup.optional().describe('The back of the card, in at most 20 words. A cloze has none.'),
  note: markup.optional().describe('A sentence that is shown below the answer.'),
  figure: cardFigure
    .optional()
    .describe(
      'A small picture that shows this exact answer, using the names from the lesson. It never appears with the question.',
    ),
  hasStepPicture: z
    .boolean()
    .optional()
    .describe(
      'Set it to true to show the answered picture of the step in “paragraph” with the answer, instead of a “figure”. The picture has to make sense without the lesson.',
    ),
});

export const cardsFile = z.strictObject({
  ...schemaKey,
  module: sharedKeys.module,
  cards: z.array(card).describe('The flashcards in this file. Each asks for one fact.'),
});

export type Card = z.infer<typeof card>;
/** The diagram that's shown with a card's answer: its own `figure`, or the picture of its step. */
export type AnswerFigure = z.infer<typeof cardFigure> | StepPicture;
