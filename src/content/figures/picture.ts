/**
 * The schemas for steps' pictures. Authors describe the content, and `src/view/figures/pictures` lays it out. These are
 * the *structured* pictures, as opposed to the pixel-based ones in `pixel-picture.ts`.
 */
import * as z from 'zod';
import { slug } from '../ids.ts';
import { pixelPicture, pixelChange } from './pixel-picture.ts';

const id = slug.describe('Lets a change or a target refer to this part.');
const label = z.string().describe('A few words, without markup.');
const tone = z
  .enum(['strong', 'good', 'bad', 'faint'])
  .optional()
  .describe('Highlights the part, marks it as good or bad, or fades it.');

const caption = z
  .union([z.string(), z.strictObject({ label, tone })])
  .optional()
  .describe('A line below the picture, such as the result. A change can remove it by setting an empty string.');

const commonKeys = {
  meaning: z.string().describe('What the picture shows, in a sentence or two for people who can’t see it.'),
  caption,
};

const serverKeys = {
  id,
  label: label.describe('Its name. A server is a circle, or a pill if this has more than two characters.'),
  state: z
    .enum(['filled', 'faint', 'down'])
    .optional()
    .describe(
      'A filled server is the leader or has the data, a faint server isn’t involved, and a server that’s down has a cross.',
    ),
  hasCrown: z.literal(true).optional().describe('Marks a leader.'),
  note: z.string().optional().describe('A few words beside it, such as its role or what it holds.'),
  tone,
};

const cell = z.union([
  z.string(),
  z.strictObject({
    label,
    tone: z
      .enum(['strong', 'good', 'bad', 'faint', 'struck'])
      .optional()
      .describe('Makes the cell stand out, or marks it as good, bad, missing (faint) or discarded (struck).'),
  }),
]);

const rowKeys = {
  ...serverKeys,
  cells: z.array(cell).describe('From left to right. A cell is named row.column, or row.2 for the second one.'),
};

export const table = z.strictObject({
  kind: z.literal('table'),
  ...commonKeys,
  servers: z
    .enum(['columns', 'rows', 'none'])
    .optional()
    .describe('Which headings are drawn as servers. The default is the column headings.'),
  columns: z.array(z.strictObject(serverKeys)).min(1).max(6).describe('The headings of the columns.'),
  rows: z.array(z.strictObject(rowKeys)).max(7).describe('Each row has its heading and its cells.'),
});

export const logs = z.strictObject({
  kind: z.literal('logs'),
  ...commonKeys,
  servers: z.enum(['rows', 'none']).optional().describe('With none, the row headings are plain text.'),
  columns: z.array(z.strictObject({ id, label, tone })).optional().describe('Headings above the cells.'),
  hues: z.record(z.string(), slug).optional().describe('The colour of all cells with a label, as in {"2": "amber"}.'),
  rows: z
    .array(z.strictObject({ ...rowKeys, committed: z.int().min(0).optional().describe('How many cells are filled.') }))
    .min(1)
    .max(7)
    .describe('Each row is a log, a cart or a vector.'),
});

export const sequence = z.strictObject({
  kind: z.literal('sequence'),
  ...commonKeys,
  lanes: z.array(z.strictObject(serverKeys)).min(2).max(5).describe('The participants, from left to right.'),
  events: z
    .array(
      z.strictObject({
        id: id.optional(),
        from: slug.optional().describe('The lane that sends a message.'),
        to: slug.optional().describe('The lane that the message is for.'),
        at: slug.optional().describe('The lane on which something happens. Without a lane, the event is a heading.'),
        label,
        state: z
          .enum(['lost', 'waiting', 'cut', 'down'])
          .optional()
          .describe('Marks a message as lost or still in flight, a link as cut, or the lane as going down here.'),
        arrivesAfter: slug.optional().describe('The id of a later event that overtakes this message.'),
        until: slug.optional().describe('The id of the last event that a pause or a wait on a lane spans.'),
        isBeside: z.literal(true).optional().describe('Puts the event in the same row as the previous event.'),
        hasCrown: serverKeys.hasCrown,
        tone,
      }),
    )
    .describe('What happens, from top to bottom.'),
});

const timelinePartKeys = { id: id.optional(), row: slug.describe('The id of its row.'), label: label.optional(), tone };

const timeline = z.strictObject({
  kind: z.literal('timeline'),
  ...commonKeys,
  unit: z.string().optional().describe('The unit of all times, such as s. Without it, the axis has no numbers.'),
  from: z.number().optional().describe('Where the axis starts. The default is 0.'),
  to: z.number().optional().describe('Where the axis ends. The default is the latest time.'),
  ticks: z
    .array(z.strictObject({ at: z.number().describe('Its time.'), label }))
    .optional()
    .describe('Labels to show on the axis instead of numbers, such as days.'),
  rows: z.array(z.strictObject({ id, label, tone })).min(1).max(5).describe('One timeline for each machine or case.'),
  spans: z
    .array(
      z.strictObject({
        ...timelinePartKeys,
        from: z.number().describe('When it begins.'),
        to: z.number().describe('When it ends.'),
      }),
    )
    .optional()
    .describe('Time intervals, such as a lease or a pause.'),
  marks: z
    .array(
      z.strictObject({
        ...timelinePartKeys,
        at: z.union([z.number(), z.array(z.number()).min(1)]).describe('Its time, or all its times if it repeats.'),
        isCross: z.literal(true).optional().describe('Draws a cross in place of a dot, as for a crash.'),
      }),
    )
    .optional()
    .describe('Points in time, such as a heartbeat or a write.'),
  lines: z
    .array(z.strictObject({ id: id.optional(), at: z.number().describe('Its time.'), label, tone }))
    .optional()
    .describe('Points in time that cross all rows, such as a deadline.'),
});

const scaleKeys = {
  unit: z.string().optional().describe('The unit of all values, such as ms.'),
  most: z.number().positive().optional().describe('Where the scale ends. The default is the largest value.'),
  limits: z
    .array(z.strictObject({ id, label, value: z.number().min(0).describe('Its value, which follows its label.') }))
    .max(2)
    .optional()
    .describe('Dotted lines, such as a timeout. A bar that exceeds the first of them is marked as bad.'),
};

const bars = z.strictObject({
  kind: z.literal('bars'),
  ...commonKeys,
  ...scaleKeys,
  bars: z
    .array(
      z.strictObject({
        id,
        label,
        value: z.number().min(0).describe('How long the bar is, in the unit of the picture.'),
        shown: z
          .string()
          .optional()
          .describe('The text shown at the end of the bar instead of the value, such as a question mark.'),
        tone,
      }),
    )
    .min(1)
    .max(6)
    .describe('The amounts to compare, from top to bottom.'),
});

const chart = z.strictObject({
  kind: z.literal('chart'),
  ...commonKeys,
  ...scaleKeys,
  across: z.array(z.string()).max(5).optional().describe('Labels spread along the bottom of the chart.'),
  series: z
    .array(
      z.strictObject({
        id,
        label,
        values: z.array(z.number().min(0)).min(2).describe('From left to right. The second one is named series.2.'),
        isLine: z.literal(true).optional().describe('Draws a line in place of upright bars.'),
        tone,
      }),
    )
    .min(1)
    .max(3)
    .describe('The data series. At most one of them is drawn as bars.'),
  spans: z
    .array(
      z.strictObject({
        id,
        label,
        from: z.int().min(1).describe('The number of the first value in it.'),
        to: z.int().min(1).describe('The number of the last value in it.'),
      }),
    )
    .optional()
    .describe('Shaded ranges, such as a stall. Their labels appear at the bottom of the chart.'),
});

const network = z.strictObject({
  kind: z.literal('network'),
  ...commonKeys,
  places: z
    .union([z.enum(['row', 'ring']), z.array(z.string()).min(1).max(4)])
    .optional()
    .describe('The layout of the nodes: a row (the default), a ring, or rows of ids such as ["a . b", ". c ."].'),
  nodes: z.array(z.strictObject(serverKeys)).min(1).describe('The servers and clients.'),
  wires: z
    .array(
      z.strictObject({
        id: id
          .optional()
          .describe('Lets a change or a target refer to this wire. By default it is from-to, as in a-b.'),
        from: slug.describe('The id of a node.'),
        to: slug.describe('The id of a node.'),
        label: label.optional(),
        state: z
          .enum(['dashed', 'cut'])
          .optional()
          .describe('A dashed wire is waiting or lagging, and a cut wire has a cross.'),
        hasArrow: z.literal(true).optional().describe('Adds an arrow to show the direction.'),
        tone,
      }),
    )
    .optional()
    .describe('The links and messages. At most two can join the same nodes.'),
  zones: z
    .array(z.strictObject({ id, label, nodes: z.array(slug).min(1).describe('The ids of the nodes in it.'), tone }))
    .optional()
    .describe('Frames around nodes, such as a site or a rack.'),
});

const pictureKinds = [table, logs, sequence, timeline, bars, chart, network] as const;
export const picture = z.discriminatedUnion('kind', pictureKinds);

const changeKeys = {
  set: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('What changes, as in {"b.state": "down", "accepted.b": "db2"}. Set a key to null to remove it.'),
  add: z
    .record(z.string(), z.array(z.record(z.string(), z.unknown())))
    .optional()
    .describe('New parts to append to the picture’s lists, as in {"events": [{"at": "b", "label": "saves"}]}.'),
  caption,
};

/**
 * A change to a structured picture uses `set`, `add`, `without` and `caption`. A change to a pixel-based picture uses
 * lists of parts.
 */
export const pictureChange = pixelChange.extend(changeKeys);

/** A step's picture can be structured, pixel-based, or a change to an earlier step's picture. */
export const stepPicture = z.discriminatedUnion('kind', [
  ...pictureKinds,
  pixelPicture.extend({
    kind: z.literal('pixels').optional().describe('Optional.'),
    ...changeKeys,
    places: network.shape.places.describe('For a picture that is based on a network, new positions for its nodes.'),
  }),
]);

export type StructuredPicture = z.infer<typeof picture>;
export type PictureOf<Kind extends StructuredPicture['kind']> = Extract<StructuredPicture, { readonly kind: Kind }>;
export type PictureChange = z.infer<typeof pictureChange>;
export type StepPicture = z.infer<typeof stepPicture>;
export type PictureServer = PictureOf<'network'>['nodes'][number];
export type PictureCell = z.infer<typeof cell>;
export type PictureTone = z.infer<typeof tone>;
