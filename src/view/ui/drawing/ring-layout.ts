import type { Point } from '#content/figures/drawing.ts';
import { pointAlong, pointsOnCircle } from './geometry.ts';

interface RingWire {
  /** The indexes of the nodes that it joins. */
  readonly ends: readonly number[];
  readonly path: string;
}

interface RingLayout {
  /** Around the origin, at a distance of at most 100. */
  readonly points: readonly Point[];
  readonly radius: number;
  readonly wires: readonly RingWire[];
}

const OUTER = 100;
/** No wire and no node comes nearer to the centre, which holds a number or a seal. */
const CLEAR = 42;
/** The width of the band that all circles share. It leaves the centre clear. */
const ROWS_WIDTH = 48;
/** A node is about two thirds as wide as the distance to its neighbour, so that a gap stays between them. */
const RADIUS_PER_ROOM = 0.32;
const MOST_IN_ONE_ROW = 40;
const MOST_WIRED = 36;
/** Chords between fewer nodes than this would draw a star that means something else. */
export const MIN_NODES_FOR_CHORDS = 8;

/** Up to 40 nodes stand on one circle. More of them take turns between several circles, and get smaller. */
export function layOutRing(count: number, isBold = false): RingLayout {
  const rows = Math.max(1, Math.ceil(Math.sqrt(count / MOST_IN_ONE_ROW)));
  const spokes = Math.ceil(count / rows);
  const rowGap = Math.min((2 * Math.PI * OUTER) / spokes, ROWS_WIDTH / rows);
  const innermost = OUTER - (rows - 1) * rowGap;
  const circles = Array.from({ length: rows }, (_, row) => pointsOnCircle(spokes, OUTER - row * rowGap));
  const points = Array.from({ length: count }, (_, index): Point => {
    return circles[index % rows]?.[Math.floor(index / rows)] ?? [0, 0];
  });
  const room = Math.min((2 * Math.PI * innermost) / spokes, rows > 1 ? rowGap : Infinity);
  const radius = Math.min(largestRadius(count, isBold), room * RADIUS_PER_ROOM);
  if (count < MIN_NODES_FOR_CHORDS) return { points, radius, wires: wheel(points) };
  const inner = points.map((_, index) => index).filter((index) => index % rows === rows - 1);
  const wires = chords(inner, innermost).map((ends) => ({
    ends,
    path: `M${ends.map((end) => points[end]?.join(' ')).join('L')}`,
  }));
  return { points, radius, wires };
}

/** Wires along the circle, and towards its centre unless so few spokes would look like a sign. */
function wheel(points: readonly Point[]): readonly RingWire[] {
  const arc = `A${OUTER} ${OUTER} 0 0 1 `;
  if (points.length < 2) {
    const rim = { ends: [0], path: `M0 ${-OUTER}${arc}0 ${OUTER}${arc}0 ${-OUTER}` };
    return [rim, ...points.map(spoke)];
  }
  return points.flatMap((point, index) => {
    const next = (index + 1) % points.length;
    const rim = { ends: [index, next], path: `M${point.join(' ')}${arc}${points[next]?.join(' ')}` };
    return points.length > 4 ? [rim, spoke(point, index)] : [rim];
  });
}

const spoke = (point: Point, index: number): RingWire => ({
  ends: [index],
  path: `M${point.join(' ')}L${pointAlong([0, 0], point, CLEAR / OUTER).join(' ')}`,
});

/** Joins some nodes of a circle by the longest wires that pass its centre, and by shorter ones. */
function chords(all: readonly number[], radius: number): readonly (readonly number[])[] {
  const ends = all.filter((_, index) => index % Math.ceil(all.length / MOST_WIRED) === 0);
  const longest = Math.floor((ends.length * Math.acos(CLEAR / radius)) / Math.PI);
  const spans = new Set([longest, Math.round(longest * 0.6), ends.length <= 16 ? 1 : 0]);
  return [...spans]
    .filter((span) => span > 0 && span <= longest)
    .flatMap((span) => ends.map((from, index) => [from, ends[(index + span) % ends.length] ?? from]));
}

function largestRadius(count: number, isBold: boolean): number {
  if (isBold) return 14;
  return count < MIN_NODES_FOR_CHORDS ? 11 : 8.5;
}
