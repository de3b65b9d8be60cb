/** The geometry of the stage. All numbers are pixels. */
import type { Point } from '#content/figures/drawing.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';

export type StageLink = readonly [one: number, other: number];
export type StageBox = readonly [middle: Point, size: Point];

/** The radius of a node with the ring of its timer. */
export const NODE_OUTER_RADIUS = 23;

/** The least width and height of anything that is tapped. */
export const TAP_TARGET_SIZE = 44;

export interface StageSize {
  readonly width: number;
  readonly height: number;
}

/** A node is a circle, or a pill that is wider by `half` on each side because its name needs the room. */
export interface NodePlacement {
  readonly at: Point;
  readonly half: number;
}

const NODE_RADIUS = getNodeHalfSize({ size: 'large' })[1];

/** By how much a node with this label is wider than a circle, on each side. */
export const getPillHalfLength = (label: string): number => getNodeHalfSize({ label, size: 'large' })[0] - NODE_RADIUS;

/**
 * The place of something that has come a share of the way between two nodes. It keeps clear of both, by half of its own
 * `size`, and keeps a little to its right, so that a request and its answer pass each other.
 */
export function getPointBetweenNodes(
  from: NodePlacement,
  to: NodePlacement,
  way: number,
  size: Point = [0, 0],
  aside = 0,
): Point {
  const [x1, y1] = from.at;
  const [x2, y2] = to.at;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const dx = (x2 - x1) / length;
  const dy = (y2 - y1) / length;
  const own = (Math.abs(dx) * size[0] + Math.abs(dy) * size[1]) / 2;
  const rim = ({ half }: NodePlacement): number =>
    half * Math.abs(dy) > NODE_OUTER_RADIUS * Math.abs(dx)
      ? NODE_OUTER_RADIUS / Math.abs(dy)
      : half * Math.abs(dx) + Math.sqrt(NODE_OUTER_RADIUS ** 2 - (half * dy) ** 2);
  const start = rim(from) + own;
  const end = length - rim(to) - own;
  const distance = start + (start < end ? way : 0.5) * (end - start);
  return [x1 + dx * distance - dy * aside, y1 + dy * distance + dx * aside];
}

export const wirePath = (from: NodePlacement, to: NodePlacement): string =>
  `M${getPointBetweenNodes(from, to, 0).join(' ')}L${getPointBetweenNodes(from, to, 1).join(' ')}`;

/** The outline of a node, with this radius. */
export const nodeOutlinePath = ({ at: [x, y], half }: NodePlacement, radius: number): string =>
  `M${x} ${y - radius}h${half}a${radius} ${radius} 0 0 1 0 ${2 * radius}h${-2 * half}a${radius} ${radius} 0 0 1 0 ${-2 * radius}z`;

export const boxesOverlap = ([one, oneSize]: StageBox, [other, otherSize]: StageBox): boolean =>
  Math.abs(one[0] - other[0]) < (oneSize[0] + otherSize[0]) / 2 &&
  Math.abs(one[1] - other[1]) < (oneSize[1] + otherSize[1]) / 2;

/** What a finger can hit of a node. */
export const getNodeHitBox = ({ at, half }: NodePlacement): StageBox => [
  at,
  [TAP_TARGET_SIZE + 2 * half, TAP_TARGET_SIZE],
];

/** The style that puts an element on a box. */
export const boxToStyle = ([[x, y], [width, height]]: StageBox): Readonly<Record<string, string>> => ({
  left: `${x - width / 2}px`,
  top: `${y - height / 2}px`,
  width: `${width}px`,
  height: `${height}px`,
});

export const getAngleDegrees = ([x1, y1]: Point, [x2, y2]: Point): number =>
  (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;

/** How close the straight line between two points comes to a third. */
export function distanceFromLine([x, y]: Point, [x1, y1]: Point, [x2, y2]: Point): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const share = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.sqrt((x - x1 - share * dx) ** 2 + (y - y1 - share * dy) ** 2);
}

/** Each pair once, whichever of the two is named first. */
export function dedupeStageLinks(links: readonly StageLink[]): readonly StageLink[] {
  const sorted = links
    .filter(([one, other]) => one !== other)
    .map(([one, other]): StageLink => [Math.min(one, other), Math.max(one, other)]);
  return [...new Map(sorted.map((link) => [link.join(), link])).values()];
}
