/** How large the parts of a drawing are, and where its wires run. */
import type { DrawingNode, Point } from '#content/figures/drawing.ts';

const RADII = { dot: 4, small: 7, usual: 12, medium: 15, large: 18 };

/** No text is measured, because the build draws too. This width suits the usual system fonts. */
export const pillWidth = (label: string): number => label.length * 6.3 + 14;

/** Half the width and half the height of a node. */
export function getNodeHalfSize({ label = '', size }: Pick<DrawingNode, 'label' | 'size'>): Point {
  const radius = RADII[size ?? 'usual'];
  return [label.length > 2 ? Math.max(radius, pillWidth(label) / 2 + 1) : radius, radius];
}

/** The point at a share of the way. A curved wire leaves and arrives level. */
export function pointAlong([fromX, fromY]: Point, [toX, toY]: Point, share: number, isCurved = false): Point {
  const across = isCurved ? 1.5 * share * (1 - share) + share ** 3 : share;
  const down = isCurved ? share ** 2 * (3 - 2 * share) : share;
  return [rounded(fromX + (toX - fromX) * across), rounded(fromY + (toY - fromY) * down)];
}

/** Where a wire from `from` meets the edge of the node around `to`, with a little room for an arrow. */
export function getEdgePoint(from: Point, to: Point, [across, down]: Point): Point {
  const share = 1 / Math.hypot((to[0] - from[0]) / (across + 3), (to[1] - from[1]) / (down + 3));
  return pointAlong(to, from, Math.min(1, share));
}

/** Evenly spaced points on a circle, clockwise from the top. */
export const pointsOnCircle = (count: number, radius: number): readonly Point[] =>
  Array.from({ length: count }, (_, index) => {
    const angle = (2 * Math.PI * index) / count;
    return [rounded(radius * Math.sin(angle)), rounded(-radius * Math.cos(angle))];
  });

const rounded = (value: number): number => Math.round(value * 10) / 10;
