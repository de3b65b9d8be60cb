/**
 * The schema for a real outage, retold with the learner on call. All of its moments (steps) share one diagram, which
 * changes in place.
 */
import * as z from 'zod';
import { drawing } from '#content/figures/drawing.ts';
import { DIAGRAM_SIZE } from './outage-diagram.ts';
import { markup, schemaKey, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

const point = z.tuple([z.number().min(0).max(DIAGRAM_SIZE.width), z.number().min(0).max(DIAGRAM_SIZE.height)]);

const diagram = z.strictObject({
  parts: z
    .array(
      z.strictObject({
        id: sharedKeys.id,
        name: z.string().describe('What the report calls it. The name appears inside the part.'),
        at: point.describe('The position of its centre, on a canvas that is 280 wide and 156 high.'),
      }),
    )
    .min(2)
    .describe('The servers, services and stores of the report.'),
  wires: z
    .array(z.strictObject({ from: slug.describe('The id of a part.'), to: slug.describe('The id of a part.') }))
    .describe('The arrows between the parts.'),
  areas: z
    .array(
      z.strictObject({
        name: sharedKeys.name,
        from: point.describe('Its top left corner.'),
        to: point.describe('Its bottom right corner.'),
      }),
    )
    .optional()
    .describe('Frames around the parts that are in the same location, such as a data centre.'),
});

const partAppearanceKeys = {
  state: z
    .enum(['filled', 'faint', 'down'])
    .optional()
    .describe(
      'A part is open by default. Use filled if it’s busy or has the data, faint if it isn’t involved, and down to draw a cross.',
    ),
  note: z
    .string()
    .optional()
    .describe(
      'Two or three words beside the part. They appear above the part if it’s in the top two fifths of the diagram and has no crown, and below it otherwise.',
    ),
};

/** How the diagram differs from its default appearance. */
const diagramOverrides = z.strictObject({
  parts: z
    .record(
      slug,
      z.strictObject({ ...partAppearanceKeys, hasCrown: z.literal(true).optional().describe('Marks a primary.') }),
    )
    .optional()
    .describe('The parts that look different now, by their ids.'),
  wires: z
    .record(z.string().min(1), z.enum(['dashed', 'faint', 'cut', 'busy']))
    .optional()
    .describe('The wires that look different now, each named from>to. A busy wire carries a message.'),
});

/** One step of the outage: a time, some text and the diagram's appearance. */
const moment = z.strictObject({
  time: z.string().describe('What the clock shows. Use words, such as “Soon after”, if the report has no time.'),
  date: z.string().describe('The day and the time zone, which appear below the time.'),
  text: sharedKeys.text,
  meaning: z.string().describe('What the diagram shows now, in a sentence for people who can’t see it.'),
  graphUpTo: z.int().min(0).optional().describe('The index of the graph level that this moment corresponds to.'),
  ...diagramOverrides.shape,
});

const optionKeys = { id: sharedKeys.id, text: sharedKeys.text, isRight: sharedKeys.isRight };

const questionId = slug.describe('Answers are stored under this id, so choose a new one if you change the question.');

/** A question about the cause, which the learner answers after tapping parts of the diagram for evidence. */
const diagnosis = z.strictObject({
  id: questionId,
  evidence: z
    .array(
      z.strictObject({
        part: slug.describe('The id of the part to tap.'),
        text: sharedKeys.text,
        ...partAppearanceKeys,
      }),
    )
    .min(2)
    .describe('What the learner finds at each part. The part keeps the state and the note afterwards.'),
  prompt: sharedKeys.prompt,
  options: z
    .array(
      z.strictObject({
        ...optionKeys,
        why: sharedKeys.why,
        seenAt: slug.describe('The id of the part whose evidence proves this option, or rules it out.'),
      }),
    )
    .min(2)
    .max(3)
    .describe('The answers to choose from.'),
});

/** A moment at which the learner chooses what to do. */
const remedy = z.strictObject({
  id: questionId,
  ...moment.shape,
  prompt: sharedKeys.prompt,
  options: z
    .array(
      z.strictObject({
        ...optionKeys,
        why: markup.describe('What this choice would do, also to the data that the system holds.'),
        ...diagramOverrides.shape,
      }),
    )
    .min(2)
    .max(3)
    .describe('The choices. Each may change the diagram of this moment, to show what it would do.'),
});

export const outage = z.strictObject({
  ...schemaKey,
  id: slug.describe('The last segment of the outage page’s URL.'),
  title: z
    .string()
    .describe('The organisation and date, then a colon and the symptom, as in “Acme, 2020: a silent queue”.'),
  drawing: drawing
    .optional()
    .describe('The thumbnail. Like the title and the summary, it doesn’t give away the cause.'),
  summary: markup.describe('How the outage began, in one sentence that does not give away the cause.'),
  words: z
    .array(z.string().min(1))
    .min(1)
    .describe('Search terms that someone might type, such as the company’s name.'),
  section: slug.describe('The id of the section that explains the harm.'),
  diagram: diagram.describe('The diagram that all the moments share.'),
  graph: z
    .strictObject({
      label: z.string().describe('What rises and falls, such as “errors”.'),
      levels: z.array(z.number().min(0).max(1)).min(2).describe('Its levels over time, from 0 (normal) to 1.'),
    })
    .optional()
    .describe('A sketch of the harm over time. It has no scale, and the page says that it is a sketch.'),
  alert: moment.describe('What the learner is told first. It cites the report and doesn’t give away the cause.'),
  diagnosis: diagnosis
    .optional()
    .describe('Leave it out if the report has too little evidence to support a diagnosis.'),
  remedy: remedy.describe('The moment at which the learner chooses what to do.'),
  story: z.array(moment).min(1).describe('What really happened.'),
  lesson: markup.describe('What to learn from the outage. This paragraph teaches the card.'),
  card: slug.optional().describe('The id of the card that is asked at the end. Its paragraph is outage/<id>#lesson.'),
  model: z
    .strictObject({
      id: slug.describe('The id of a design model.'),
      settings: z.record(z.string().min(1), z.string().min(1)).describe('The values that differ from its defaults.'),
      note: markup.describe(
        'How the parts of the model correspond to those in the report, and which settings we assume.',
      ),
    })
    .optional()
    .describe('The configuration of a design model in which the same harm can happen. The ending links to it.'),
});

export type Outage = z.infer<typeof outage>;
export type OutageDiagram = z.infer<typeof diagram>;
export type DiagramOverrides = z.infer<typeof diagramOverrides>;
export type OutageMoment = z.infer<typeof moment>;
export type Evidence = z.infer<typeof diagnosis>['evidence'][number];
