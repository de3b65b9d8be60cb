/**
 * The format for a run that an author writes by hand: a sequence diagram's lanes and events, with a time and a sentence
 * for each event.
 */
import * as z from 'zod';
import { run, runCells, runTime, type Run, type RunEvent } from '#content/figures/figure.ts';
import { markup, slug } from '#content/ids.ts';

const label = z.string().describe('A few words in the diagram.');
const time = runTime.describe('When it happens or begins, in whole units of the figure’s own scale.');
const until = runTime.describe('When it ends.');
const text = markup.describe('The same event as a sentence, for the list beside the diagram and for screen readers.');
const singleLaneFields = { time, at: slug.describe('The lane at which it happens.'), text };
const twoLaneFields = {
  time,
  from: slug.describe('The lane at which the message or the link begins.'),
  to: slug.describe('The lane at which it ends.'),
  text,
};

const authoredEvent = z.union([
  z.strictObject({
    ...twoLaneFields,
    label,
    arrives: runTime.describe('When the message arrives, or is lost.'),
    state: z.enum(['lost', 'waiting']).optional().describe('The message is lost, or is still on its way at the end.'),
  }),
  z.strictObject({
    ...twoLaneFields,
    until,
    state: z.literal('cut').describe('The link between the two lanes is cut.'),
  }),
  z.strictObject({
    ...singleLaneFields,
    label,
    tone: z.enum(['good', 'bad']).optional().describe('Marks the event as good or bad.'),
    cells: runCells.optional().describe('What the lane holds now, such as its log. It is drawn in place of the label.'),
  }),
  z.strictObject({
    ...singleLaneFields,
    label,
    until,
    hasCrown: z.boolean().optional().describe('For the bar of a role, whether the lane leads the others in it.'),
  }),
  z.strictObject({
    ...singleLaneFields,
    state: z.enum(['down', 'up', 'paused', 'resumed']).describe('The lane crashes, restarts, pauses or goes on.'),
  }),
  z.strictObject({ ...singleLaneFields, clock: z.string().describe('What the clock of the lane shows.') }),
]);

const { id, name } = run.shape.nodes.element.shape;

/** The keys that an author writes instead of a run's `nodes` and `events`. */
export const authoredRunSchema = z.object({
  lanes: z
    .array(z.strictObject({ id, label: name }))
    .min(2)
    .max(5)
    .describe('Who takes part, from left to right.'),
  events: z.array(authoredEvent).min(2).describe('What happens, in order of time.'),
});

/** Converts a hand-written run to the same `nodes` and `events` that the simulator produces. */
export const convertAuthoredRun = ({ lanes, events }: z.infer<typeof authoredRunSchema>): Run => ({
  nodes: lanes.map((lane) => ({ id: lane.id, name: lane.label })),
  events: events.map(toRunEvent),
});

const EVENT_KIND_BY_STATE = { down: 'crash', up: 'restart', paused: 'pause', resumed: 'resume' } as const;

/**
 * Authored events have no `kind`, so it's inferred from their keys. The order matters, because the shapes share keys.
 */
function toRunEvent(authored: z.infer<typeof authoredEvent>): RunEvent {
  // In the authored format, `at` is a lane. In a `RunEvent`, it's the time.
  const commonFields = { at: authored.time, text: authored.text };
  if ('arrives' in authored) {
    const { time: _time, state, ...message } = authored;
    const deliveryFields = state && (state === 'lost' ? { isLost: true } : { isUnderWay: true });
    return { kind: 'message', ...commonFields, ...message, ...deliveryFields };
  }
  if ('from' in authored) {
    return { kind: 'cut', ...commonFields, until: authored.until, between: [authored.from, authored.to] };
  }
  const nodeFields = { ...commonFields, node: authored.at };
  if ('state' in authored) return { kind: EVENT_KIND_BY_STATE[authored.state], ...nodeFields };
  if ('clock' in authored) return { kind: 'clock', ...nodeFields, shows: authored.clock };
  if ('until' in authored) {
    return { kind: 'span', ...nodeFields, label: authored.label, until: authored.until, isInCharge: authored.hasCrown };
  }
  return { kind: 'local', ...nodeFields, label: authored.label, tone: authored.tone, cells: authored.cells };
}
