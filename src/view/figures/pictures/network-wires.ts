/** The wires of a network. Two between the same nodes run side by side, and each has its words on its own side. */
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
  type Sketch,
  estimateLabelWidth,
  drawTextLines,
} from './sketch.ts';

type Network = PictureOf<'network'>;
type Wire = NonNullable<Network['wires']>[number] & { readonly id: string };

/** How far each of two wires runs from the middle. */
const APART = 6;

export interface NetworkLink {
  readonly wire: Wire;
  readonly from: NetworkPosition;
  readonly to: NetworkPosition;
  /** Half the size of the nodes at its start and at its end. */
  readonly ends: readonly [Point, Point];
  /** -1 and 1 for the first and the second of two wires, and 0 for a single one. */
  readonly side: number;
}

const wiresOf = ({ wires = [] }: Network): readonly Wire[] =>
  wires.map((wire) => ({ ...wire, id: wire.id ?? `${wire.from}-${wire.to}` }));

export function buildNetworkLinks(
  picture: Network,
  states: readonly Network[],
  places: ReadonlyMap<string, NetworkPosition>,
): NetworkLink[] {
  const servers = states.flatMap(({ nodes }) => nodes);
  const halfOf = (id: string): Point => {
    const node = picture.nodes.find((each) => each.id === id) ?? servers.find((each) => each.id === id);
    return node ? getServerHalfSize(node) : [0, 0];
  };
  return wiresOf(picture).flatMap((wire) => {
    const from = places.get(wire.from);
    const to = places.get(wire.to);
    if (!from || !to) return [];
    const beside = (state: Network) =>
      wiresOf(state).filter((other) => [other.from, other.to].every((end) => end === wire.from || end === wire.to));
    const slotsOf = (state: Network) => assignPartSlots(beside(states[0] ?? picture), beside(state));
    const isPair = maxOrZero(states.map((state) => slotsOf(state).length)) > 1;
    const side = slotsOf(picture)[0]?.id === wire.id ? -1 : 1;
    return { wire, from, to, ends: [halfOf(wire.from), halfOf(wire.to)] as const, side: isPair ? side : 0 };
  });
}

/** The words of a level wire stand between its nodes if they fit there, and otherwise clear of them. */
function levelWords({ wire, from, to, ends, side }: NetworkLink) {
  const { label = '', state } = wire;
  const between = Math.abs(to.x - from.x) - ends[0][0] - ends[1][0] - 6;
  const isBetween = canWrapLabel(label, between) && wrapLabel(label, between).length <= 2;
  const clearance = Math.abs(side) * APART + (state === 'cut' ? 8 : 4);
  return {
    lines: wrapLabel(label, isBetween ? between : Math.abs(to.x - from.x) - 6),
    distance: isBetween ? clearance : NODE_RADIUS + 1,
    x: (from.x + to.x + Math.sign(to.x - from.x) * (isBetween ? ends[0][0] - ends[1][0] : 0)) / 2,
  };
}

/** How much room the words of a level wire need above and below it. */
export function measureLinkLabelSpace(link: NetworkLink): Point {
  const { lines, distance } = levelWords(link);
  const room = distance + lines.length * LINE_HEIGHT;
  return link.side > 0 ? [0, room] : [room, 0];
}

/** Where an arrow from `from` ends, just outside the ring around a node that can be tapped. */
function beforeRing(from: Point, to: Point, [across, down]: Point): Point {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const x = Math.abs(to[0] - from[0]) / length;
  const y = Math.abs(to[1] - from[1]) / length;
  // The ring has a straight part between two half circles.
  const straight = across - down;
  const radius = down + TARGET_RING_GAP + 3;
  const distance =
    radius * x <= straight * y ? radius / y : straight * x + Math.sqrt(radius ** 2 - (straight * y) ** 2);
  return pointAlong(to, from, Math.min(1, distance / length));
}

export function drawWire(
  sketch: Sketch,
  link: NetworkLink,
  centreOf: (place: NetworkPosition) => Point,
  targets: readonly string[],
): void {
  const { wire, ends, side } = link;
  const { id, label, state, hasArrow, tone } = wire;
  const start = centreOf(link.from);
  const end = centreOf(link.to);
  const isLevel = link.from.row === link.to.row;
  const across = end[0] - start[0];
  const down = end[1] - start[1];
  // The first of two wires runs above the second, or to the left of it.
  const step = (side * APART * (isLevel ? Math.sign(across) : -Math.sign(down))) / Math.hypot(across, down);
  const shifted = ([x, y]: Point): [number, number] => [x - down * step, y + across * step];
  const from = shifted(getEdgePoint(end, start, [ends[0][0] - 4, ends[0][1] - 4]));
  const tipOf = targets.includes(wire.to) ? beforeRing : getEdgePoint;
  const to = shifted(
    hasArrow ? tipOf(start, end, ends[1]) : getEdgePoint(start, end, [ends[1][0] - 4, ends[1][1] - 4]),
  );
  const x = (from[0] + to[0]) / 2;
  const y = (from[1] + to[1]) / 2;
  sketch.wires.push({ from, to, state, hasArrow, tone });
  const middle: PartArea = { at: [x, y], size: [26, 26] };
  sketch.areas.set(id, middle);
  if (!label) return;
  if (isLevel) {
    const words = levelWords(link);
    const top = side > 0 ? start[1] + words.distance : start[1] - words.distance - words.lines.length * LINE_HEIGHT;
    drawTextLines(sketch, words.lines, [words.x, top], tone ?? 'strong');
    const upper = Math.min(top - 2, y - 8);
    const lower = Math.max(top + words.lines.length * LINE_HEIGHT + 2, y + 8);
    const withWords: PartArea = {
      at: [words.x, (upper + lower) / 2],
      size: [estimateLabelWidth(...words.lines) + 12, lower - upper],
    };
    sketch.areas.set(id, { ...middle, withLabel: withWords });
  } else if (side === 0 && state !== 'cut') {
    sketch.notes.push({ at: [x, y], text: label, isPill: true, tone: tone === 'faint' ? undefined : tone });
    sketch.areas.set(id, { at: [x, y], size: [pillWidth(label) + 8, 28] });
  } else {
    // A single wire has its words on the side that it leans to, which is the outside of a fan.
    const way = side || Math.sign(across * down) || 1;
    drawTextLines(sketch, [label], [x + way * 12, y - LINE_HEIGHT / 2], tone ?? 'strong', way > 0 ? 'start' : 'end');
  }
}
