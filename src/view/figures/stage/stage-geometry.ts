/** The geometry of the stage. All numbers are pixels. */
import type { Point } from '#content/figures/drawing.ts';
import { nodeBox } from '#view/ui/drawing/geometry.ts';

export type Link = readonly [one: number, other: number];
export type StageBox = readonly [middle: Point, size: Point];

/** The radius of a node with the ring of its timer. */
export const RIM = 23;

/** The least width and height of anything that is tapped. */
export const TARGET = 44;

export interface StageRoom {
  readonly width: number;
  readonly height: number;
}

/** A node is a circle, or a pill that is wider by `half` on each side because its name needs the room. */
export interface Place {
  readonly at: Point;
  readonly half: number;
}

const NODE_RADIUS = nodeBox({ size: 'large' })[1];

/** By how much a node with this label is wider than a circle, on each side. */
export const halfOf = (label: string): number => nodeBox({ label, size: 'large' })[0] - NODE_RADIUS;

/**
 * The place of something that has come a share of the way between two nodes. It keeps clear of both, by half of its own
 * `size`, and keeps a little to its right, so that a request and its answer pass each other.
 */
export function along(from: Place, to: Place, way: number, size: Point = [0, 0], aside = 0): Point {
  const [x1, y1] = from.at;
  const [x2, y2] = to.at;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const dx = (x2 - x1) / length;
  const dy = (y2 - y1) / length;
  const own = (Math.abs(dx) * size[0] + Math.abs(dy) * size[1]) / 2;
  const rim = ({ half }: Place): number =>
    half * Math.abs(dy) > RIM * Math.abs(dx)
      ? RIM / Math.abs(dy)
      : half * Math.abs(dx) + Math.sqrt(RIM ** 2 - (half * dy) ** 2);
  const start = rim(from) + own;
  const end = length - rim(to) - own;
  const distance = start + (start < end ? way : 0.5) * (end - start);
  return [x1 + dx * distance - dy * aside, y1 + dy * distance + dx * aside];
}

export const wirePath = (from: Place, to: Place): string =>
  `M${along(from, to, 0).join(' ')}L${along(from, to, 1).join(' ')}`;

/** The outline of a node, with this radius. */
export const outline = ({ at: [x, y], half }: Place, radius: number): string =>
  `M${x} ${y - radius}h${half}a${radius} ${radius} 0 0 1 0 ${2 * radius}h${-2 * half}a${radius} ${radius} 0 0 1 0 ${-2 * radius}z`;

export const overlap = ([one, oneSize]: StageBox, [other, otherSize]: StageBox): boolean =>
  Math.abs(one[0] - other[0]) < (oneSize[0] + otherSize[0]) / 2 &&
  Math.abs(one[1] - other[1]) < (oneSize[1] + otherSize[1]) / 2;

/** What a finger can hit of a node. */
export const targetOf = ({ at, half }: Place): StageBox => [at, [TARGET + 2 * half, TARGET]];

/** The style that puts an element on a box. */
export const styleOf = ([[x, y], [width, height]]: StageBox): Readonly<Record<string, string>> => ({
  left: `${x - width / 2}px`,
  top: `${y - height / 2}px`,
  width: `${width}px`,
  height: `${height}px`,
});

export const degreesOf = ([x1, y1]: Point, [x2, y2]: Point): number => (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;

/** How close the straight line between two points comes to a third. */
export function distanceFromLine([x, y]: Point, [x1, y1]: Point, [x2, y2]: Point): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const share = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.sqrt((x - x1 - share * dx) ** 2 + (y - y1 - share * dy) ** 2);
}

/** Each pair once, whichever of the two is named first. */
export function distinctLinks(links: readonly Link[]): readonly Link[] {
  const sorted = links
    .filter(([one, other]) => one !== other)
    .map(([one, other]): Link => [Math.min(one, other), Math.max(one, other)]);
  return [...new Map(sorted.map((link) => [link.join(), link])).values()];
}
