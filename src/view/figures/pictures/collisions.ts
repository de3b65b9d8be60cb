/** Finds the parts of a pixel-based picture that overflow the canvas or overlap each other. */
import type { DrawingNode } from '#content/figures/drawing.ts';
import type { PixelPicture, PixelBar, PixelLog, PixelNote } from '#content/figures/pixel-picture.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { CELL_GAP, CELL_HEIGHT, CELL_WIDTH } from './cell-size.ts';
import { pillSize } from './pill-size.ts';
import { type PartArea, estimateLabelWidth } from './canvas.ts';

/** The height of a line of text, without the line spacing. */
const TEXT_HEIGHT = 10;
/**
 * Small overlaps are ignored, because the background extends slightly beyond the canvas and text widths are
 * overestimated.
 */
const OVERLAP_TOLERANCE = 2;

export interface CollisionShape extends PartArea {
  /** Describes the shape in the content check's messages, such as "the node “A”". */
  readonly name: string;
}

export interface Collision {
  readonly shape: CollisionShape;
  /** The shape that it overlaps. Absent if the problem is that `shape` overflows the canvas. */
  readonly other?: CollisionShape;
}

interface SizedPicture {
  readonly pixels: PixelPicture;
  readonly width: number;
  readonly height: number;
}

/** Returns the collisions, or an empty list if the picture fits. Wires, crosses and charts aren't checked. */
export function findPictureCollisions({ pixels, width, height }: SizedPicture): readonly Collision[] {
  const { nodes = [], notes = [], bars = [], logs = [] } = pixels;
  // These mustn't overlap each other. Only a bar's label is included, so other parts can be drawn on top of the bar.
  const solidShapes = [
    ...nodes.flatMap(getNodeShapes),
    ...notes.map(getNoteShape),
    ...bars.flatMap(getBarLabelShapes),
    ...logs.map(getLogShape),
  ];
  const isOutside = ({ at: [x, y], size: [shapeWidth, shapeHeight] }: PartArea): boolean =>
    Math.min(x - shapeWidth / 2, y - shapeHeight / 2, width - x - shapeWidth / 2, height - y - shapeHeight / 2) <
    -OVERLAP_TOLERANCE;
  return [
    ...[...solidShapes, ...bars.map(getBarShape)].filter(isOutside).map((shape) => ({ shape })),
    ...findOverlappingShapes(solidShapes),
    // A frame with a rim is a zone. Zones contain other parts, but mustn't overlap each other.
    ...findOverlappingShapes(bars.filter(({ rim, tone }) => tone === 'frame' && rim !== undefined).map(getBarShape)),
  ];
}

export const findOverlappingShapes = (shapes: readonly CollisionShape[]): readonly Collision[] =>
  shapes.flatMap((shape, index) =>
    shapes.slice(index + 1).flatMap((other) => (areasOverlap(shape, other) ? { shape, other } : [])),
  );

export const areasOverlap = (a: PartArea, b: PartArea): boolean =>
  ([0, 1] as const).every(
    (axis) => (a.size[axis] + b.size[axis]) / 2 - Math.abs(a.at[axis] - b.at[axis]) > OVERLAP_TOLERANCE,
  );

/** Returns the shapes of a node and of the name below it, if it has one. */
function getNodeShapes(node: DrawingNode): readonly CollisionShape[] {
  const { id, at, label, name, size } = node;
  // A timeline's dots are allowed to overlap its spans and each other.
  if (size === 'dot') return [];
  const [halfWidth, halfHeight] = getNodeHalfSize(node);
  const circle: CollisionShape = { name: `the node “${label ?? id}”`, at, size: [2 * halfWidth, 2 * halfHeight] };
  return name
    ? [circle, getNoteShape({ at: [at[0], at[1] + halfHeight + (size === 'large' ? 17 : 10)], text: name })]
    : [circle];
}

function getNoteShape({ at: [x, y], text, align, isPill }: PixelNote): CollisionShape {
  const [width, height] = isPill ? pillSize(text) : [estimateLabelWidth(text), TEXT_HEIGHT];
  const centreX = x + { start: width / 2, end: -width / 2, middle: 0 }[align ?? 'middle'];
  return { name: `“${text}”`, at: [centreX, y], size: [width, height] };
}

const getBarShape = ({ at: [x, y], size, label }: PixelBar): CollisionShape => ({
  name: label ? `the box “${label}”` : 'a box',
  at: [x + size[0] / 2, y + size[1] / 2],
  size,
});

/** A frame's label is at its top, and any other bar's label is in its centre, as in `BarShape`. */
function getBarLabelShapes({ at: [x, y], size: [width, height], label, tone }: PixelBar): readonly CollisionShape[] {
  return label ? [getNoteShape({ at: [x + width / 2, y + (tone === 'frame' ? 12 : height / 2)], text: label })] : [];
}

function getLogShape({ at: [left, y], cellWidth = CELL_WIDTH, cells }: PixelLog): CollisionShape {
  const width = cells.length * (cellWidth + CELL_GAP) - CELL_GAP;
  const name = `the log “${cells.map(({ text }) => text).join(' ')}”`;
  return { name, at: [left + width / 2, y], size: [width, CELL_HEIGHT] };
}
