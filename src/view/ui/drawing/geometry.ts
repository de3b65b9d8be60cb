/** Computes the sizes of a drawing's shapes and the paths of its wires. */
import type { DrawingNode, Point } from '#content/figures/drawing.ts';

const NODE_RADII = { dot: 4, small: 7, usual: 12, medium: 15, large: 18 };

/** Estimates a pill's width for common system fonts. Text can't be measured, because drawings are also prerendered. */
export const pillWidth = (label: string): number => label.length * 6.3 + 14;

/** Returns half a node's width and half its height. */
export function getNodeHalfSize({ label = '', size }: Pick<DrawingNode, 'label' | 'size'>): Point {
  const radius = NODE_RADII[size ?? 'usual'];
  return [label.length > 2 ? Math.max(radius, pillWidth(label) / 2 + 1) : radius, radius];
}

/**
 * Returns the point at `progress` (0 to 1) along a wire. A curved wire is a cubic Bézier that's horizontal at both
 * ends.
 */
export function pointAlong([fromX, fromY]: Point, [toX, toY]: Point, progress: number, isCurved = false): Point {
  const xFraction = isCurved ? 1.5 * progress * (1 - progress) + progress ** 3 : progress;
  const yFraction = isCurved ? progress ** 2 * (3 - 2 * progress) : progress;
  return [roundToTenth(fromX + (toX - fromX) * xFraction), roundToTenth(fromY + (toY - fromY) * yFraction)];
}

/**
 * Returns where a wire from `from` meets the edge of the node centred on `to`, leaving a small gap for an arrowhead.
 */
export function getEdgePoint(from: Point, to: Point, [halfWidth, halfHeight]: Point): Point {
  const fraction = 1 / Math.hypot((to[0] - from[0]) / (halfWidth + 3), (to[1] - from[1]) / (halfHeight + 3));
  return pointAlong(to, from, Math.min(1, fraction));
}

/** Returns evenly spaced points on a circle, clockwise from the top. */
export const pointsOnCircle = (count: number, radius: number): readonly Point[] =>
  Array.from({ length: count }, (_, index) => {
    const angle = (2 * Math.PI * index) / count;
    return [roundToTenth(radius * Math.sin(angle)), roundToTenth(-radius * Math.cos(angle))];
  });

const roundToTenth = (value: number): number => Math.round(value * 10) / 10;
