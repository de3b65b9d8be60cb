/** The schema for a course's covers, thumbnails and story frames. `src/view/ui/drawing` renders them. */
import * as z from 'zod';
import { slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

/** `[x, y]` from the top left of a canvas that's 100 high and 160 wide, or 320 wide if the drawing has `isWide`. */
const point = z.tuple([z.number().min(0).max(320), z.number().min(0).max(100)]);

export const drawingNode = z.strictObject({
  id: sharedKeys.id,
  at: point.describe('The position of its centre, as x and y from the top left corner.'),
  label: z
    .string()
    .optional()
    .describe('The text inside the node. With more than two characters, the node becomes a pill.'),
  name: z.string().optional().describe('A name shown below the node, without markup.'),
  state: z
    .enum(['filled', 'faint', 'down'])
    .optional()
    .describe(
      'A node is an open circle by default. Use filled if it’s the leader or has the data, faint if it isn’t involved, and down to draw a cross.',
    ),
  size: z
    .enum(['dot', 'small', 'medium', 'large'])
    .optional()
    .describe('The radius is 12 by default, and otherwise 4, 7, 15 or 18.'),
  hue: slug.optional().describe('A colour to use instead of the module’s.'),
  hasCrown: z.literal(true).optional().describe('Marks a leader.'),
});

/** A node's ID, or a point. */
const wireEnd = z.union([slug, point]);

export const drawingWire = z.strictObject({
  from: wireEnd.describe('The id of a node, or a point.'),
  to: wireEnd.describe('The id of a node, or a point.'),
  state: z
    .enum(['dashed', 'faint', 'cut'])
    .optional()
    .describe('A dashed wire is waiting or lagging, a faint wire isn’t involved, and a cut wire has a cross.'),
  hue: slug.optional().describe('A colour to use instead of the module’s.'),
  isCurved: z.literal(true).optional().describe('Curves the wire so that it’s horizontal at both ends.'),
  hasArrow: z.literal(true).optional().describe('Adds an arrow to show the direction.'),
  message: z
    .strictObject({
      label: z.string().optional().describe('A word or a number that the message carries.'),
      along: z
        .number()
        .min(0)
        .max(1)
        .optional()
        .describe('How far the message has travelled, from 0 to 1. The default is the middle.'),
    })
    .optional()
    .describe('A message on the wire. It is an envelope unless it has a label.'),
});

export const drawing = z
  .strictObject({
    meaning: z.string().describe('What the drawing shows, in a sentence for people who can’t see it.'),
    isWide: z.literal(true).optional().describe('Makes the canvas 320 wide instead of 160. It is always 100 high.'),
    nodes: z.array(drawingNode).describe('The circles of the drawing, such as servers, clients or entries.'),
    wires: z.array(drawingWire).optional().describe('The lines between nodes or points.'),
    notes: z
      .array(
        z.strictObject({
          at: point.describe('The position of its centre, as x and y from the top left corner.'),
          text: z.string().describe('The text that learners read, without markup.'),
        }),
      )
      .optional()
      .describe('Short standalone labels.'),
  })
  .describe('A small drawing of nodes, wires and messages that shows the main idea.');

export type CoverDrawing = z.infer<typeof drawing>;
export type DrawingNode = z.infer<typeof drawingNode>;
export type DrawingWire = z.infer<typeof drawingWire>;
export type Point = Readonly<z.infer<typeof point>>;
