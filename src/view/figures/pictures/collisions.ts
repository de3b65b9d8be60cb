/** Finds the parts of a scene that leave its canvas or cover each other. */
import type { DrawingNode } from '#content/figures/drawing.ts';
import type { Scene, SceneBar, SceneLog, SceneNote } from '#content/figures/scene.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { CELL_GAP, CELL_HEIGHT, CELL_WIDTH } from './cell-size.ts';
import { pillSize } from './pill-size.ts';
import { type PartArea, estimateLabelWidth } from './sketch.ts';

/** The height of letters without the room between lines. */
const LETTERS = 10;
/** The wash reaches a little beyond the canvas, and widths of words are estimated on the safe side. */
const SLACK = 2;

export interface CollisionShape extends PartArea {
  readonly name: string;
}

export interface Collision {
  readonly shape: CollisionShape;
  /** Absent if the shape leaves the canvas. */
  readonly other?: CollisionShape;
}

interface Sized {
  readonly scene: Scene;
  readonly width: number;
  readonly height: number;
}

export function findSceneCollisions({ scene, width, height }: Sized): readonly Collision[] {
  const { nodes = [], notes = [], bars = [], logs = [] } = scene;
  const solid = [
    ...nodes.flatMap(shapesOfNode),
    ...notes.map(shapeOfNote),
    ...bars.flatMap(labelOfBar),
    ...logs.map(shapeOfLog),
  ];
  const isOutside = ({ at: [x, y], size: [across, down] }: PartArea): boolean =>
    Math.min(x - across / 2, y - down / 2, width - x - across / 2, height - y - down / 2) < -SLACK;
  return [
    ...[...solid, ...bars.map(shapeOfBar)].filter(isOutside).map((shape) => ({ shape })),
    ...findOverlappingShapes(solid),
    ...findOverlappingShapes(bars.filter(({ rim, tone }) => tone === 'frame' && rim !== undefined).map(shapeOfBar)),
  ];
}

export const findOverlappingShapes = (shapes: readonly CollisionShape[]): readonly Collision[] =>
  shapes.flatMap((shape, index) =>
    shapes.slice(index + 1).flatMap((other) => (areasOverlap(shape, other) ? { shape, other } : [])),
  );

export const areasOverlap = (one: PartArea, other: PartArea): boolean =>
  ([0, 1] as const).every(
    (way) => (one.size[way] + other.size[way]) / 2 - Math.abs(one.at[way] - other.at[way]) > SLACK,
  );

function shapesOfNode(node: DrawingNode): readonly CollisionShape[] {
  const { id, at, label, name, size } = node;
  // The dots of a timeline may stand on its spans and close to each other.
  if (size === 'dot') return [];
  const [across, down] = getNodeHalfSize(node);
  const circle: CollisionShape = { name: `the node “${label ?? id}”`, at, size: [2 * across, 2 * down] };
  return name
    ? [circle, shapeOfNote({ at: [at[0], at[1] + down + (size === 'large' ? 17 : 10)], text: name })]
    : [circle];
}

function shapeOfNote({ at: [x, y], text, align, isPill }: SceneNote): CollisionShape {
  const [width, height] = isPill ? pillSize(text) : [estimateLabelWidth(text), LETTERS];
  const middle = x + { start: width / 2, end: -width / 2, middle: 0 }[align ?? 'middle'];
  return { name: `“${text}”`, at: [middle, y], size: [width, height] };
}

const shapeOfBar = ({ at: [x, y], size, label }: SceneBar): CollisionShape => ({
  name: label ? `the box “${label}”` : 'a box',
  at: [x + size[0] / 2, y + size[1] / 2],
  size,
});

function labelOfBar({ at: [x, y], size: [width, height], label, tone }: SceneBar): readonly CollisionShape[] {
  return label ? [shapeOfNote({ at: [x + width / 2, y + (tone === 'frame' ? 12 : height / 2)], text: label })] : [];
}

function shapeOfLog({ at: [left, y], cellWidth = CELL_WIDTH, cells }: SceneLog): CollisionShape {
  const width = cells.length * (cellWidth + CELL_GAP) - CELL_GAP;
  const name = `the log “${cells.map(({ text }) => text).join(' ')}”`;
  return { name, at: [left + width / 2, y], size: [width, CELL_HEIGHT] };
}
