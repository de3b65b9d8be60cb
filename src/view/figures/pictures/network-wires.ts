/** Lays out a network's wires. Two wires between the same nodes run in parallel, each with its label on the outside. */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { getEdgePoint, pillWidth, pointAlong } from '#view/ui/drawing/geometry.ts';
import type { NetworkPosition } from './network-positions.ts';
import {
  type PartArea,
  canWrapLabel,
  getServerHalfSize,
  assignPartSlots,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  NODE_RADIUS,
  TARGET_RING_GAP,
  type PictureCanvas,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Network = PictureOf<'network'>;
type Wire = NonNullable<Network['wires']>[number] & { readonly id: string };

/** How far each of two parallel wires is from the centre line. */
const PARALLEL_WIRE_OFFSET = 6;

/** A wire, with the positions and sizes of the nodes that it joins. */
export interface NetworkLink {
  readonly wire: Wire;
  readonly from: NetworkPosition;
  readonly to: NetworkPosition;
  /** The half-width and half-height of the start node and of the end node. */
  readonly nodeHalfSizes: readonly [Point, Point];
  /** -1 for the first of two parallel wires, 1 for the second, and 0 for a single wire. */
  readonly side: number;
}

const listWiresWithIds = ({ wires = [] }: Network): readonly Wire[] =>
  wires.map((wire) => ({ ...wire, id: wire.id ?? `${wire.from}-${wire.to}` }));

/** Returns a link for each wire in `picture`, which is one of `states`. */
export function buildNetworkLinks(
  picture: Network,
  states: readonly Network[],
  positions: ReadonlyMap<string, NetworkPosition>,
): NetworkLink[] {
  const allNodes = states.flatMap(({ nodes }) => nodes);
  const getHalfSize = (id: string): Point => {
    const node =
      picture.nodes.find((candidate) => candidate.id === id) ?? allNodes.find((candidate) => candidate.id === id);
    return node ? getServerHalfSize(node) : [0, 0];
  };
  return listWiresWithIds(picture).flatMap((wire) => {
    const from = positions.get(wire.from);
    const to = positions.get(wire.to);
    if (!from || !to) return [];
    const listParallelWires = (state: Network) =>
      listWiresWithIds(state).filter((candidate) =>
        [candidate.from, candidate.to].every((nodeId) => nodeId === wire.from || nodeId === wire.to),
      );
    const getWireSlots = (state: Network) =>
      assignPartSlots(listParallelWires(states[0] ?? picture), listParallelWires(state));
    // If any state has two wires between these nodes, both keep to their sides in every state, so neither moves.
    const isPair = maxOrZero(states.map((state) => getWireSlots(state).length)) > 1;
    const side = getWireSlots(picture)[0]?.id === wire.id ? -1 : 1;
    return {
      wire,
      from,
      to,
      nodeHalfSizes: [getHalfSize(wire.from), getHalfSize(wire.to)] as const,
      side: isPair ? side : 0,
    };
  });
}

/**
 * Returns a horizontal wire's label: its lines of text, its centre `x`, and its vertical `distance` from the nodes'
 * centres. The label goes between the nodes if it fits in two lines, and otherwise far enough above or below to clear
 * them.
 */
function layOutHorizontalLabel({ wire, from, to, nodeHalfSizes, side }: NetworkLink) {
  const { label = '', state } = wire;
  const gapWidth = Math.abs(to.x - from.x) - nodeHalfSizes[0][0] - nodeHalfSizes[1][0] - 6;
  const fitsBetweenNodes = canWrapLabel(label, gapWidth) && wrapLabel(label, gapWidth).length <= 2;
  const clearance = Math.abs(side) * PARALLEL_WIRE_OFFSET + (state === 'cut' ? 8 : 4);
  return {
    lines: wrapLabel(label, fitsBetweenNodes ? gapWidth : Math.abs(to.x - from.x) - 6),
    distance: fitsBetweenNodes ? clearance : NODE_RADIUS + 1,
    x:
      (from.x + to.x + Math.sign(to.x - from.x) * (fitsBetweenNodes ? nodeHalfSizes[0][0] - nodeHalfSizes[1][0] : 0)) /
      2,
  };
}

/** Returns the space that a horizontal wire's label needs, as `[above, below]`. */
export function measureLinkLabelSpace(link: NetworkLink): Point {
  const { lines, distance } = layOutHorizontalLabel(link);
  const height = distance + lines.length * LINE_HEIGHT;
  return link.side > 0 ? [0, height] : [height, 0];
}

/** Returns the point where an arrow from `from` ends, just outside the ring around a tappable node. */
function getTargetRingEdgePoint(from: Point, to: Point, [halfWidth, halfHeight]: Point): Point {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const directionX = Math.abs(to[0] - from[0]) / length;
  const directionY = Math.abs(to[1] - from[1]) / length;
  // The ring is pill-shaped: a straight section between two semicircles.
  const halfStraightLength = halfWidth - halfHeight;
  const radius = halfHeight + TARGET_RING_GAP + 3;
  // Find the distance from the node's centre to the ring. The wire crosses either the straight section or a semicircle.
  const distance =
    radius * directionX <= halfStraightLength * directionY
      ? radius / directionY
      : halfStraightLength * directionX + Math.sqrt(radius ** 2 - (halfStraightLength * directionY) ** 2);
  return pointAlong(to, from, Math.min(1, distance / length));
}

/** Draws a wire and its label, and records its target area. `targetIds` are the IDs of the tappable parts. */
export function drawWire(
  canvas: PictureCanvas,
  link: NetworkLink,
  getCentre: (position: NetworkPosition) => Point,
  targetIds: readonly string[],
): void {
  const { wire, nodeHalfSizes, side } = link;
  const { id, label, state, hasArrow, tone } = wire;
  const start = getCentre(link.from);
  const end = getCentre(link.to);
  const isHorizontal = link.from.row === link.to.row;
  const dx = end[0] - start[0];
  const dy = end[1] - start[1];
  // The first of two parallel wires runs above the second, or to its left.
  const offsetScale =
    (side * PARALLEL_WIRE_OFFSET * (isHorizontal ? Math.sign(dx) : -Math.sign(dy))) / Math.hypot(dx, dy);
  const shiftSideways = ([x, y]: Point): [number, number] => [x - dy * offsetScale, y + dx * offsetScale];
  // `getEdgePoint` leaves a gap for an arrowhead. At an end without one, subtracting 4 closes that gap.
  const from = shiftSideways(getEdgePoint(end, start, [nodeHalfSizes[0][0] - 4, nodeHalfSizes[0][1] - 4]));
  const getArrowTip = targetIds.includes(wire.to) ? getTargetRingEdgePoint : getEdgePoint;
  const to = shiftSideways(
    hasArrow
      ? getArrowTip(start, end, nodeHalfSizes[1])
      : getEdgePoint(start, end, [nodeHalfSizes[1][0] - 4, nodeHalfSizes[1][1] - 4]),
  );
  const x = (from[0] + to[0]) / 2;
  const y = (from[1] + to[1]) / 2;
  canvas.wires.push({ from, to, state, hasArrow, tone });
  const midpointArea: PartArea = { at: [x, y], size: [26, 26] };
  canvas.areas.set(id, midpointArea);
  if (!label) return;
  if (isHorizontal) {
    const labelLayout = layOutHorizontalLabel(link);
    const top =
      side > 0
        ? start[1] + labelLayout.distance
        : start[1] - labelLayout.distance - labelLayout.lines.length * LINE_HEIGHT;
    drawTextLines(canvas, labelLayout.lines, [labelLayout.x, top], tone ?? 'strong');
    const areaTop = Math.min(top - 2, y - 8);
    const areaBottom = Math.max(top + labelLayout.lines.length * LINE_HEIGHT + 2, y + 8);
    const areaWithLabel: PartArea = {
      at: [labelLayout.x, (areaTop + areaBottom) / 2],
      size: [estimateLabelWidth(...labelLayout.lines) + 12, areaBottom - areaTop],
    };
    canvas.areas.set(id, { ...midpointArea, withLabel: areaWithLabel });
  } else if (side === 0 && state !== 'cut') {
    // A single wire between two rows carries its label as a pill, unless the wire is cut and needs the space for its
    // cross.
    canvas.notes.push({ at: [x, y], text: label, isPill: true, tone: tone === 'faint' ? undefined : tone });
    canvas.areas.set(id, { at: [x, y], size: [pillWidth(label) + 8, 28] });
  } else {
    // Parallel wires have their labels on the outside. A single cut wire's label goes on the side that the wire leans
    // towards, which is the outside when wires fan out.
    const labelDirection = side || Math.sign(dx * dy) || 1;
    drawTextLines(
      canvas,
      [label],
      [x + labelDirection * 12, y - LINE_HEIGHT / 2],
      tone ?? 'strong',
      labelDirection > 0 ? 'start' : 'end',
    );
  }
}
