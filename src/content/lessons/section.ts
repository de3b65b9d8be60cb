import * as z from 'zod';
import { drawing } from '#content/figures/drawing.ts';
import { figure, prediction } from '#content/figures/figure.ts';
import { hashRingBlock } from '#content/figures/hash-ring.ts';
import { markup, recordIds, revisionKeys, schemaKey, slug } from '../ids.ts';
import { modelsBlock } from '#content/reference/models.ts';
import { ownWords } from './own-words.ts';
import { stepPicture } from '#content/figures/picture.ts';
import { sharedKeys } from '../shared-keys.ts';
import { step, type Step } from './step.ts';

const codeLine = z.string().regex(/^[^\t\n]*$/, 'write each line on its own, and indent with spaces');

/** How a code snippet was verified. */
const verification = z.discriminatedUnion('how', [
  /** `npm run field` writes `version`, and the `digest` of the lines that it ran. */
  z.strictObject({
    how: z
      .literal('run')
      .describe('Whether npm run field runs the code, or somebody compared it with documentation or source code.'),
    version: z
      .string()
      .optional()
      .describe('The product and its version, such as Kubernetes 1.34. For code that is run, npm run field writes it.'),
    digest: z.string().optional().describe('Identifies the lines that were run. Written by npm run field.'),
  }),
  z.strictObject({
    how: z
      .literal('read')
      .describe('Whether npm run field runs the code, or somebody compared it with documentation or source code.'),
    version: z
      .string()
      .describe('The product and its version, such as Kubernetes 1.34. For code that is run, npm run field writes it.'),
    source: slug.describe('The id of the documentation or source code that it was compared with.'),
  }),
]);

/**
 * A snippet to type or copy, such as a query, a command or part of a program. Lines wrap on a narrow screen, so write
 * each comment on one line, however long it is.
 */
export const code = z.strictObject({
  kind: z.literal('code'),
  id: sharedKeys.id,
  checked: verification.optional().describe('How we know that the code is right. Learners see this below the code.'),
  language: z
    .enum(['sql', 'go', 'python', 'shell', 'yaml', 'json', 'http', 'text'])
    .describe('The language of the code, or text for anything else.'),
  caption: markup.optional().describe('A line that says what the code does. It may cite a source.'),
  lines: z
    .array(codeLine)
    .min(1)
    .describe(
      'The lines of the code, indented with spaces. Long lines wrap on the screen, so write a comment as one line.',
    ),
});

/** A story in pictures, each with a sentence or two beside it. */
export const frames = z
  .array(z.strictObject({ drawing, caption: markup.describe('A sentence or two beside the drawing.') }))
  .min(2)
  .max(5);

const textBlocks = [
  z.strictObject({ kind: z.literal('paragraph'), id: sharedKeys.id, text: sharedKeys.text, records: recordIds }),
  z.strictObject({
    kind: z.literal('list'),
    id: sharedKeys.id,
    isOrdered: z.boolean().optional().describe('Whether the list is numbered.'),
    items: z.array(markup).min(2).describe('The entries of the list.'),
  }),
  /** A real incident, with its source. */
  z.strictObject({ kind: z.literal('incident'), id: sharedKeys.id, title: sharedKeys.title, text: sharedKeys.text }),
  z.strictObject({
    kind: z.literal('table'),
    id: sharedKeys.id,
    head: z.array(markup).min(2).describe('The headings of the columns.'),
    rows: z.array(z.array(markup).min(2)).min(2).describe('The rows of the table, each with a text for every column.'),
  }),
  z.strictObject({
    kind: z.literal('frames'),
    id: sharedKeys.id,
    frames: frames.describe('A story in two to five pictures, each with a caption.'),
  }),
  code,
] as const;

/** A block that can be collapsed, which is any block that doesn't ask the learner anything. */
const collapsibleBlock = z.discriminatedUnion('kind', [
  ...textBlocks,
  z.strictObject({ kind: z.literal('record'), id: slug.describe('The id of the recorded run to show.') }),
]);

export const block = z.discriminatedUnion('kind', [
  ...textBlocks,
  ownWords,
  figure,
  modelsBlock,
  hashRingBlock,
  /** A run that was recorded on real servers. The block's ID is the record's ID. */
  z.strictObject({
    kind: z.literal('record'),
    id: slug.describe('The id of the recorded run to show.'),
    ask: z
      .strictObject({
        title: z.string().describe('Replaces the record’s own title, which may give the answer away.'),
        ...prediction.shape,
        shownBefore: z
          .int()
          .min(0)
          .describe(
            'How many steps learners see before the question, so stop just before the one that answers it. If the record holds messages, these are events of the diagram.',
          ),
      })
      .optional()
      .describe('A question that learners answer before they see how the recorded run continues.'),
  }),
]);

/** The question that opens an article, which then answers it. It's never scored. */
export const guess = z.strictObject({
  prompt: sharedKeys.prompt,
  options: z
    .array(
      z.strictObject({ id: sharedKeys.id, text: sharedKeys.text, why: sharedKeys.why, isRight: sharedKeys.isRight }),
    )
    .min(2)
    .max(4)
    .describe('The answers to choose from.'),
  answeredBy: slug.describe('The id of the block in this section that answers the question.'),
});

/** One part of an article: a heading and its blocks. */
const screen = z.strictObject({
  id: sharedKeys.id,
  title: sharedKeys.title,
  isInserted: z
    .literal(true)
    .optional()
    .describe('Set it on a screen that you add to a released section, so that learners keep their saved places.'),
  savedAs: z
    .int()
    .min(1)
    .optional()
    .describe('Set it on the screen after a removed one, to its previous screen number, counting from 1.'),
  replaces: step.shape.replaces,
  drawing: drawing
    .optional()
    .describe(
      'A wide drawing of this screen’s idea, below its title. It must not give away the guess or a prediction.',
    ),
  recallsCase: z
    .literal(true)
    .optional()
    .describe('Offers the module’s opening case again, because this screen refers to it.'),
  blocks: z.array(block).min(1).describe('The paragraphs, figures and other parts of this screen, from top to bottom.'),
  atWork: z
    .array(collapsibleBlock)
    .min(1)
    .optional()
    .describe(
      'Recipes and caveats that are collapsed at the end of this screen. No card or question may depend on them. They don’t count towards the time estimate.',
    ),
});

const baseSection = z.strictObject({
  ...schemaKey,
  id: sharedKeys.id,
  ...revisionKeys,
  module: sharedKeys.module,
  title: sharedKeys.title.describe('The heading that learners see, without markup. It must not give away an answer.'),
  added: z.iso
    .date()
    .optional()
    .describe(
      'When it was added to a released course, as YYYY-MM-DD. Learners who had finished by the end of that day (UTC) are offered it first.',
    ),
  drawing: drawing.optional().describe('The thumbnail of the section. Without it, the app shows a plain one.'),
  covers: z.array(slug).default([]).describe('The ids of the topics in module.json that this section covers.'),
  objectives: z
    .array(slug)
    .default([])
    .describe('The ids of the objectives in module.json that this section contributes to.'),
  concepts: sharedKeys.concepts,
  words: z
    .array(z.string().min(1))
    .min(1)
    .optional()
    .describe('Search terms that people type when they have this problem but don’t know its technical terms yet.'),
  steps: z
    .array(step)
    .min(2)
    .optional()
    .describe('The steps that the learner works through, instead of guess and screens.'),
  extra: z
    .strictObject({
      title: z
        .string()
        .describe('What the extra steps cover, in a few words that make the learner curious, without markup.'),
      from: slug.describe('The id of the first extra step. All steps after it are extra too.'),
    })
    .optional()
    .describe(
      'Makes the last steps optional. The main steps finish the section, and its ending offers the extra ones.',
    ),
  savedScreens: z
    .int()
    .min(1)
    .optional()
    .describe(
      'If a released text section has lost screens or been converted to steps, the number of screens it had, excluding inserted ones.',
    ),
  splitFrom: slug
    .optional()
    .describe(
      'The id of the released section whose later steps have moved here. A learner who has read all of that section counts as having read this one too.',
    ),
  atWork: z
    .array(collapsibleBlock)
    .min(1)
    .optional()
    .describe(
      'Recipes and caveats that are collapsed after the last of the steps. No card or question may depend on them.',
    ),
  guess: guess.optional().describe('A question before the text, which the text then answers. It is never scored.'),
  screens: z.array(screen).default([]).describe('The parts of an article, each with a heading and at most 250 words.'),
  takeaway: markup
    .optional()
    .describe('The one thing that learners can say afterwards, in a short sentence. It is the end screen’s heading.'),
  summary: z
    .strictObject({
      picture: stepPicture.describe(
        'One picture of the whole idea. It is also shown without the steps, so it has no basedOn.',
      ),
      points: z
        .array(markup)
        .min(1)
        .describe(
          'The idea in sentences, in order, which must make sense on their own. A measured number needs its source again.',
        ),
      repeatsCard: z
        .array(z.int().min(1))
        .optional()
        .describe(
          'The numbers of the points, counting from 1, that only repeat the concept card this section ends with. The end screen leaves them out.',
        ),
    })
    .refine(({ points, repeatsCard = [] }) => repeatsCard.every((number) => number <= points.length), {
      path: ['repeatsCard'],
      error: 'Each number must be that of a point, counted from 1.',
    })
    .optional()
    .describe('The whole idea of a section of steps on one screen, below its takeaway. It follows the last step.'),
  recall: z
    .array(slug)
    .min(1)
    .describe('The ids of the cards that are asked at the end, usually two or three. This section has to teach them.'),
  furtherReading: z
    .array(z.strictObject({ source: sharedKeys.source, text: sharedKeys.text }))
    .min(1)
    .optional()
    .describe(
      'The chapters of books that go further, which are collapsed at the end of the section. Check each against the book’s table of contents.',
    ),
  ask: z
    .strictObject({ question: slug.describe('The id of a question in questions.json.'), text: sharedKeys.text })
    .optional()
    .describe('Invites learners to apply one of the questions to ask to their own system.'),
});

/** A section is either a sequence of steps, or an article that opens with a guess. */
export const section = baseSection.superRefine(({ steps, extra, guess: openingGuess, screens, atWork }, context) => {
  const addIssue = (key: string, message: string): void => context.addIssue({ code: 'custom', path: [key], message });
  if (steps) {
    if (openingGuess || screens.length > 0) addIssue('steps', 'a section has either steps, or a guess and screens');
    return;
  }
  if (!openingGuess) addIssue('guess', 'a section without steps opens with a guess');
  if (screens.length < 2) addIssue('screens', 'a section without steps has at least two screens');
  if (extra) addIssue('extra', 'only a section of steps has extra steps');
  if (atWork) addIssue('atWork', 'in a section without steps, atWork belongs to a screen');
});

export type Guess = z.infer<typeof guess>;
export type Frames = z.infer<typeof frames>;
export type CodeSnippetBlock = z.infer<typeof code>;
export type ScreenBlock = z.infer<typeof block>;
/** Any part of a section that a card, a note or a link can point to. */
export type Block = ScreenBlock | (Step & { readonly kind: 'step' });
export type SectionScreen = z.infer<typeof screen>;
export type Section = z.infer<typeof section>;
