import * as z from 'zod';
import { markup, slug } from '../ids.ts';
import { simulation } from '#content/simulations/simulation.ts';
import { sharedKeys } from '../shared-keys.ts';

export const runTime = z.int().min(0).max(400);
export const runCells = z.array(
  z.strictObject({
    text: z.string().max(9).describe('What the cell shows, without markup.'),
    isCommitted: z.boolean().optional().describe('Whether the entry is drawn as committed.'),
  }),
);
/** When an event happens or begins, and its sentence for the list beside the diagram and for screen readers. */
const told = { at: runTime, text: markup };
const atNode = { ...told, node: slug };

/**
 * An event in a run. The diagram has a column for each node, and time runs downwards. Times are whole units of the
 * figure's own scale.
 */
const runEvent = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('message'),
    ...told,
    /** When the message arrives, or is lost. */
    arrives: runTime,
    from: slug,
    to: slug,
    label: z.string(),
    isLost: z.boolean().optional(),
    /** Whether the message is still in flight when the run ends. */
    isUnderWay: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal('local'),
    ...atNode,
    label: z.string(),
    tone: z.enum(['plain', 'good', 'bad']).optional(),
    /** What the node holds now, such as its log. It is drawn in place of the label. */
    cells: runCells.optional(),
  }),
  z.strictObject({ kind: z.literal('crash'), ...atNode }),
  z.strictObject({ kind: z.literal('restart'), ...atNode }),
  z.strictObject({ kind: z.literal('pause'), ...atNode }),
  z.strictObject({ kind: z.literal('resume'), ...atNode }),
  z.strictObject({
    kind: z.literal('span'),
    ...atNode,
    until: runTime,
    label: z.string(),
    /** For the bar of a role, whether the node leads the others in it. */
    isInCharge: z.boolean().optional(),
  }),
  z.strictObject({ kind: z.literal('cut'), ...told, until: runTime, between: z.tuple([slug, slug]) }),
  z.strictObject({ kind: z.literal('clock'), ...atNode, shows: z.string() }),
]);

/**
 * A run as the timeline draws it. The build makes its nodes and events of a `simulation`, or of the lanes and
 * events that an author writes (`authoring/parse/authored-runs.ts`). Courses for earlier releases have them as they are here.
 */
export const run = z
  .strictObject({
    nodes: z
      .array(z.strictObject({ id: sharedKeys.id, name: z.string().max(14).describe('Its name, without markup.') }))
      .min(2)
      .max(5),
    events: z.array(runEvent).min(2),
    simulation: simulation.optional().describe('Generates the lanes and events with the simulator.'),
    timeAxis: z
      .strictObject({
        unit: z
          .enum(['ms', 's', 'units'])
          .describe('The unit in which the times are written. With “units”, they are bare numbers.'),
        perStep: z
          .number()
          .min(0.001)
          .max(1000)
          .describe('How many of these units make one unit of the figure’s own scale.'),
      })
      .optional()
      .describe('Draws a time axis beside the diagram. Add one whenever the text mentions times.'),
  })
  .describe('The run that the diagram shows. Write either its lanes and events, or a simulation.');

export const prediction = z.strictObject({
  prompt: sharedKeys.prompt,
  options: z
    .array(z.strictObject({ id: sharedKeys.id, text: sharedKeys.text, why: sharedKeys.why }))
    .min(2)
    .max(4)
    .describe('The answers to choose from.'),
  answer: slug.describe('The id of the right option.'),
});

/**
 * A run that readers only see after they have made a prediction. `shownBefore` is how many events they see before that.
 */
export const figure = z.strictObject({
  kind: z.literal('figure'),
  id: sharedKeys.id,
  title: sharedKeys.title,
  ...run.shape,
  shownBefore: z.int().min(0).describe('How many events or steps learners see before the question.'),
  prediction: prediction.describe('The question that learners answer before they see the result.'),
  again: z
    .strictObject({ title: sharedKeys.title, ...run.shape })
    .optional()
    .describe(
      'The same story with one thing changed, which is shown after the first run. The prediction is about both runs.',
    ),
  outcome: markup.describe('What the run has shown, in two or three sentences.'),
  sources: z.array(slug).optional().describe('The ids of the sources that support this.'),
});

export type RunEvent = z.infer<typeof runEvent>;
export type RunCell = NonNullable<Extract<RunEvent, { kind: 'local' }>['cells']>[number];
export type Run = z.infer<typeof run>;
export type Figure = z.infer<typeof figure>;

/** The figure's run, followed by its second one if it has one. */
export const getFigureRuns = (figure: Figure): readonly Run[] => (figure.again ? [figure, figure.again] : [figure]);
