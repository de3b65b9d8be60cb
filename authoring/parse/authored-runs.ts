/** A run as an author writes it: the lanes and events of a sequence, with a time and a sentence for each event. */
import * as z from 'zod';
import { run, runCells, runTime, type Run, type RunEvent } from '#content/figures/figure.ts';
import { markup, slug } from '#content/ids.ts';

const label = z.string().describe('A few words in the diagram.');
const time = runTime.describe('When it happens or begins, in whole units of the figure’s own scale.');
const until = runTime.describe('When it ends.');
const text = markup.describe('The same event as a sentence, for the list beside the diagram and for screen readers.');
const atLane = { time, at: slug.describe('The lane at which it happens.'), text };
const between = {
  time,
  from: slug.describe('The lane at which the message or the link begins.'),
  to: slug.describe('The lane at which it ends.'),
  text,
};

const event = z.union([
  z.strictObject({
    ...between,
    label,
    arrives: runTime.describe('When the message arrives, or is lost.'),
    state: z.enum(['lost', 'waiting']).optional().describe('The message is lost, or is still on its way at the end.'),
  }),
  z.strictObject({ ...between, until, state: z.literal('cut').describe('The link between the two lanes is cut.') }),
  z.strictObject({
    ...atLane,
    label,
    tone: z.enum(['good', 'bad']).optional().describe('Marks the event as good or bad.'),
    cells: runCells.optional().describe('What the lane holds now, such as its log. It is drawn in place of the label.'),
  }),
  z.strictObject({
    ...atLane,
    label,
    until,
    hasCrown: z.boolean().optional().describe('For the bar of a role, whether the lane leads the others in it.'),
  }),
  z.strictObject({
    ...atLane,
    state: z.enum(['down', 'up', 'paused', 'resumed']).describe('The lane crashes, restarts, pauses or goes on.'),
  }),
  z.strictObject({ ...atLane, clock: z.string().describe('What the clock of the lane shows.') }),
]);

const { id, name } = run.shape.nodes.element.shape;

/** The keys that stand in place of a run's `nodes` and `events`. */
export const authoredRunSchema = z.object({
  lanes: z
    .array(z.strictObject({ id, label: name }))
    .min(2)
    .max(5)
    .describe('Who takes part, from left to right.'),
  events: z.array(event).min(2).describe('What happens, in order of time.'),
});

/** The same nodes and events as the simulator makes of its runs. */
export const convertAuthoredRun = ({ lanes, events }: z.infer<typeof authoredRunSchema>): Run => ({
  nodes: lanes.map((lane) => ({ id: lane.id, name: lane.label })),
  events: events.map(drawnEvent),
});

const KINDS = { down: 'crash', up: 'restart', paused: 'pause', resumed: 'resume' } as const;

function drawnEvent(written: z.infer<typeof event>): RunEvent {
  const told = { at: written.time, text: written.text };
  if ('arrives' in written) {
    const { time: _time, state, ...message } = written;
    const fate = state && (state === 'lost' ? { isLost: true } : { isUnderWay: true });
    return { kind: 'message', ...told, ...message, ...fate };
  }
  if ('from' in written) return { kind: 'cut', ...told, until: written.until, between: [written.from, written.to] };
  const here = { ...told, node: written.at };
  if ('state' in written) return { kind: KINDS[written.state], ...here };
  if ('clock' in written) return { kind: 'clock', ...here, shows: written.clock };
  if ('until' in written) {
    return { kind: 'span', ...here, label: written.label, until: written.until, isInCharge: written.hasCrown };
  }
  return { kind: 'local', ...here, label: written.label, tone: written.tone, cells: written.cells };
}
