import * as z from 'zod';
import { markup, slug } from './ids.ts';
import { simulation } from './simulation.ts';

const time = z.int().min(0).max(400);
const says = {
  /** The same step as a sentence, for the list beside the diagram and for screen readers. */
  text: markup,
};

/**
 * An event in a run. The diagram has a column for each node, and time runs downwards. Times are whole units of the
 * figure's own scale.
 */
export const runEvent = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('message'),
    at: time,
    arrives: time,
    from: slug,
    to: slug,
    label: z.string(),
    isLost: z.boolean().optional(),
    /** Set if the message is still in flight when the run ends. */
    isUnderWay: z.boolean().optional(),
    ...says,
  }),
  z.strictObject({
    kind: z.literal('local'),
    at: time,
    node: slug,
    label: z.string(),
    tone: z.enum(['plain', 'good', 'bad']).optional(),
    /** What the node holds now, such as the entries of its log. It is drawn as a row of cells in place of the label. */
    cells: z.array(z.strictObject({ text: z.string().max(9), isCommitted: z.boolean().optional() })).optional(),
    ...says,
  }),
  z.strictObject({ kind: z.literal('crash'), at: time, node: slug, ...says }),
  z.strictObject({ kind: z.literal('restart'), at: time, node: slug, ...says }),
  z.strictObject({ kind: z.literal('pause'), at: time, node: slug, ...says }),
  z.strictObject({ kind: z.literal('resume'), at: time, node: slug, ...says }),
  z.strictObject({
    kind: z.literal('span'),
    at: time,
    until: time,
    node: slug,
    label: z.string(),
    /** Set if the bar shows a role: whether the node leads the others in it. */
    isInCharge: z.boolean().optional(),
    ...says,
  }),
  z.strictObject({ kind: z.literal('cut'), at: time, until: time, between: z.tuple([slug, slug]), ...says }),
  z.strictObject({ kind: z.literal('clock'), at: time, node: slug, shows: z.string(), ...says }),
]);

/**
 * A run as the space-time diagram draws it, with columns and events in order of time. If it comes from the simulator,
 * the author only writes `simulation`, and the build adds the columns and events.
 */
export const run = z.strictObject({
  nodes: z
    .array(z.strictObject({ id: slug, name: z.string().max(14) }))
    .min(2)
    .max(5),
  events: z.array(runEvent).min(2),
  simulation: simulation.optional(),
  /** Draws a time axis. `perStep` is how many of its units make one unit of the figure's own scale. */
  timeAxis: z.strictObject({ unit: z.enum(['ms', 's', 'units']), perStep: z.number().min(0.001).max(1000) }).optional(),
});

export const prediction = z.strictObject({
  prompt: markup,
  options: z
    .array(z.strictObject({ id: slug, text: markup, why: markup }))
    .min(2)
    .max(4),
  /** The option that the run proves right. */
  answer: slug,
});

/**
 * A run that readers only see after they have made a prediction. `shownBefore` is how many events they see before that.
 */
export const figure = z.strictObject({
  kind: z.literal('figure'),
  id: slug,
  title: z.string(),
  ...run.shape,
  shownBefore: z.int().min(0),
  prediction,
  /** The same story with one thing changed, which is shown after the first run. The prediction is about both runs. */
  again: z.strictObject({ title: z.string(), ...run.shape }).optional(),
  /** What the run has shown, in two or three sentences. */
  outcome: markup,
  sources: z.array(slug).optional(),
});

export type RunEvent = z.infer<typeof runEvent>;
export type DrawnCell = NonNullable<Extract<RunEvent, { kind: 'local' }>['cells']>[number];
export type Run = z.infer<typeof run>;
export type Figure = z.infer<typeof figure>;

/** The figure's run, followed by its second one if it has one. */
export const runsOf = (figure: Figure): readonly Run[] => (figure.again ? [figure, figure.again] : [figure]);
