/** The outage format of earlier releases. The build still accepts it, and converts it to the format in `outage.ts`. */
import * as z from 'zod';
import { drawing } from '#content/figures/drawing.ts';
import { markup, schemaKey, slug } from '../ids.ts';
import { frames, guess } from '#content/lessons/section.ts';

const question = guess.omit({ answeredBy: true });

export const legacyOutage = z.strictObject({
  ...schemaKey,
  id: slug.describe('The last segment of the outage page’s URL.'),
  title: z
    .string()
    .describe('The organisation and date, then a colon and the symptom, as in “Acme, 2020: a silent queue”.'),
  drawing: drawing
    .optional()
    .describe(
      'A small drawing of nodes, wires and messages that shows the main idea. Like the summary and the symptoms, it does not give away the cause.',
    ),
  summary: markup.describe('How the outage began, in one sentence that does not give away the cause.'),
  words: z
    .array(z.string().min(1))
    .min(1)
    .describe('Search terms that someone might type, such as the company’s name.'),
  section: slug.describe('The id of the section that explains the harm.'),
  symptoms: z
    .array(markup)
    .min(1)
    .describe('The paragraphs before the guess. They cite the report and do not give away the cause.'),
  cause: question.describe('The question that asks the learner to guess the cause.'),
  frames: frames.describe('A story in two to five pictures, each with a caption.'),
  remedy: question.describe('The question about which change would have helped.'),
  lesson: markup.describe('What to learn from the outage. This paragraph teaches the card.'),
  card: slug.describe('The id of the card that is asked at the end. Its paragraph is outage/<id>#lesson.'),
});

export type LegacyOutage = z.infer<typeof legacyOutage>;
