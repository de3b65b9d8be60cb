/**
 * A picture whose parts have coordinates: a taller `CoverDrawing` with a few more kinds of part. Laying out a
 * structured picture produces one too, unless it's a table or logs.
 */
import * as z from 'zod';
import { drawingNode, drawingWire } from './drawing.ts';
import { slug } from '../ids.ts';

const point = z.tuple([z.number().min(0).max(320), z.number().min(0).max(240)]);
const centre = point.describe('The position of its centre, as x and y from the top left corner.');
const wireEnd = z.union([slug, point]).describe('The id of a node, or a point.');
const id = slug.optional().describe('Lets a change replace this part or remove it.');
const hue = slug.optional().describe('A colour to use instead of the module’s.');

const tone = z.enum(['strong', 'good', 'bad', 'faint']).optional().describe('Marks the part, in place of its hue.');

const note = z.strictObject({
  id,
  at: point.describe('The position of its centre, or of its left or right end if it is aligned.'),
  text: z.string().describe('The text that learners read, without markup.'),
  tone: z.enum(['strong', 'good', 'bad']).optional().describe('Highlights the text.'),
  align: z.enum(['start', 'end']).optional().describe('Makes the text start or end at its position.'),
  isPill: z
    .literal(true)
    .optional()
    .describe('Draws a border around the text, such as for something that a machine says.'),
});

const bar = z.strictObject({
  id,
  at: point.describe('The position of its top left corner.'),
  size: point.describe('Its width and height.'),
  label: z.string().optional().describe('The text in the middle of the bar, or at the top of a frame.'),
  tone: z
    .enum(['faint', 'good', 'bad', 'frame'])
    .optional()
    .describe('A faint bar is waiting or paused, and a frame surrounds other parts, like a zone.'),
  rim: tone.describe('Makes a frame a zone, which must not overlap another one, and gives it a tone.'),
  hue,
});

const chart = z.strictObject({
  id,
  at: point.describe('The position of the left end of its baseline.'),
  width: z.number().positive().max(320).describe('The total width of the bars.'),
  heights: z.array(z.number().min(0).max(240)).min(2).describe('The height of each bar.'),
  limit: z.number().min(0).optional().describe('The height of a dashed line. The bars that cross it are marked.'),
});

const log = z.strictObject({
  id,
  at: point.describe('The position of the midpoint of the first cell’s left edge.'),
  cellWidth: z.number().min(14).optional().describe('The width of each cell, 28 by default. Cells are 22 high.'),
  cells: z
    .array(
      z.strictObject({
        text: z.string().describe('What the cell shows, without markup.'),
        state: z
          .enum(['filled', 'faint', 'struck'])
          .optional()
          .describe('A filled entry is committed or certain, a faint one is missing, and a struck one is discarded.'),
        hue,
      }),
    )
    .min(1)
    .describe('The entries, from left to right.'),
});

/** Each part replaces the existing part with the same ID, or else is added. */
export const pixelChange = z.strictObject({
  meaning: z.string().describe('What the picture shows now, in a sentence or two for people who can’t see it.'),
  without: z.array(slug).optional().describe('The ids of the parts to remove.'),
  nodes: z
    .array(drawingNode.extend({ at: centre, tone }))
    .optional()
    .describe('The circles, such as servers and clients.'),
  wires: z
    .array(drawingWire.extend({ id, from: wireEnd, to: wireEnd, tone }))
    .optional()
    .describe('The lines between nodes or points.'),
  notes: z.array(note).optional().describe('Short standalone labels.'),
  bars: z.array(bar).optional().describe('Boxes, such as a time interval, an amount or a zone.'),
  charts: z.array(chart).optional().describe('Rows of upright bars.'),
  logs: z.array(log).optional().describe('Rows of cells, such as a log, a cart or a version vector.'),
  crosses: z
    .array(z.strictObject({ id, at: centre }))
    .optional()
    .describe('Red crosses, which mark a crash or a loss.'),
});

export const pixelPicture = pixelChange.extend({
  basedOn: slug
    .optional()
    .describe('The id of an earlier step. This picture is a change to that step’s opening picture.'),
  height: z.int().min(60).max(240).optional().describe('The canvas is 320 wide, and 150 high by default.'),
});

export type PixelChange = z.infer<typeof pixelChange>;
export type PixelPicture = z.infer<typeof pixelPicture>;
export type PixelNote = z.infer<typeof note>;
export type PixelBar = z.infer<typeof bar>;
export type PixelChart = z.infer<typeof chart>;
export type PixelLog = z.infer<typeof log>;
