/** Lays out nodes in rows, with their wires, notes and zones. A ring is rows too, with one or two nodes in each. */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureOf, Server } from '#content/figures/picture.ts';
import { type Place, placesOf } from './network-positions.ts';
import { drawWire, type Link, linksOf, roomOfLink } from './network-wires.ts';
import {
  crownOf,
  type Drawn,
  drawServer,
  EDGE,
  emptySketch,
  halfOfServer,
  LINE,
  linesOf,
  most,
  NODE_RADIUS,
  type Setting,
  type Sketch,
  widthOf,
  write,
} from './sketch.ts';

type Network = PictureOf<'network'>;
type Zone = NonNullable<Network['zones']>[number];

const ZONE_RIM = 6;
const ZONE_NAME = 17;

/** How far a row reaches above and below the centres of its nodes. */
interface Reach {
  readonly above: number;
  readonly below: number;
}

export function layOutNetwork(picture: Network, { states, width, targets }: Setting<Network>): Drawn {
  const places = placesOf(states, width);
  const servers = states.flatMap(({ nodes }) => nodes);
  const zones = states.flatMap((state) => state.zones ?? []);
  const links = states.flatMap((state) => linksOf(state, states, places));
  const rowOf = (id: string): number => places.get(id)?.row ?? 0;
  const inZone = (id: string): number => (zones.some(({ nodes }) => nodes.includes(id)) ? 2 * ZONE_RIM : 0);
  const noteOf = ({ id, note }: Server) => linesOf(note, (places.get(id)?.room ?? 0) - inZone(id));

  const gapOf = ({ id }: Server): number => (targets.includes(id) ? 6 : 2);

  const reachOf = (row: number): Reach => {
    const own = servers.filter(({ id }) => rowOf(id) === row);
    const noted = (node: Server, isAbove: boolean): number =>
      hasNoteAbove(node.id, links) === isAbove && node.note ? noteOf(node).length * LINE + gapOf(node) : 0;
    const level = links.filter(({ from, to }) => from.row === row && to.row === row).map(roomOfLink);
    return {
      above: most([...own.map((node) => NODE_RADIUS + crownOf(node) + noted(node, true)), ...level.map(([up]) => up)]),
      below: most([...own.map((node) => NODE_RADIUS + noted(node, false)), ...level.map(([, down]) => down)]),
    };
  };
  const rows: (Reach & { y: number })[] = [];
  let y = EDGE + 2;
  for (let row = 0; row <= most([...places.values()].map((place) => place.row)); row++) {
    const reach = reachOf(row);
    const starts = zones.some(({ nodes }) => Math.min(...nodes.map(rowOf)) === row);
    const ends = zones.some(({ nodes }) => most(nodes.map(rowOf)) === row);
    y += (row > 0 ? gapBefore(row, links) : 0) + (starts ? ZONE_NAME + ZONE_RIM : 0) + reach.above;
    rows.push({ ...reach, y });
    y += reach.below + (ends ? ZONE_RIM : 0);
  }
  const centreOf = ({ x, row }: Place): Point => [x, rows[row]?.y ?? 0];

  const sketch = emptySketch();
  for (const zone of picture.zones ?? []) {
    const members = servers.filter(({ id }) => zone.nodes.includes(id));
    const edges = members.flatMap((node) => {
      const half = Math.max(halfOfServer(node)[0], widthOf(...noteOf(node)) / 2) + ZONE_RIM;
      return [-half, half].map((side) => (places.get(node.id)?.x ?? 0) + side);
    });
    const first = rows[Math.min(...zone.nodes.map(rowOf))];
    const last = rows[most(zone.nodes.map(rowOf))];
    if (first && last) drawZone(sketch, zone, edges, [first.y - first.above, last.y + last.below]);
  }
  for (const link of linksOf(picture, states, places)) drawWire(sketch, link, centreOf, targets);
  for (const node of picture.nodes) {
    const place = places.get(node.id);
    if (!place) continue;
    const [x, centreY] = centreOf(place);
    const lines = noteOf(node);
    const above = centreY - NODE_RADIUS - crownOf(node) - gapOf(node) - lines.length * LINE;
    drawServer(sketch, node, [x, centreY]);
    writeNote(sketch, node, lines, [x, hasNoteAbove(node.id, links) ? above : centreY + NODE_RADIUS + gapOf(node)]);
  }
  return { ...sketch, height: y + EDGE + 2 };
}

function writeNote(sketch: Sketch, { id, tone }: Server, lines: readonly string[], [x, top]: Point): void {
  write(sketch, lines, [x, top], tone);
  const area = sketch.areas.get(id);
  const height = lines.length * LINE;
  if (area && height > 0) {
    sketch.areas.set(id, { ...area, note: { at: [x, top + height / 2], size: [widthOf(...lines), height] } });
  }
}

/** A note stands above its node if wires leave downwards and none upwards. */
function hasNoteAbove(id: string, links: readonly Link[]): boolean {
  const ways = links.flatMap(({ wire, from, to }) => {
    if (wire.from === id) return Math.sign(to.row - from.row);
    return wire.to === id ? Math.sign(from.row - to.row) : [];
  });
  return ways.includes(1) && !ways.includes(-1);
}

function gapBefore(row: number, links: readonly Link[]): number {
  const crossing = links.filter(
    ({ from, to }) => Math.min(from.row, to.row) < row && Math.max(from.row, to.row) >= row,
  );
  if (crossing.length === 0) return 8;
  return crossing.some(({ wire }) => wire.label) ? 38 : 22;
}

function drawZone({ bars, areas }: Sketch, zone: Zone, edges: readonly number[], [top, bottom]: Point): void {
  const middle = (Math.min(...edges) + Math.max(...edges)) / 2;
  const size: [number, number] = [
    Math.max(Math.max(...edges) - Math.min(...edges), widthOf(zone.label) + 2 * ZONE_RIM),
    bottom - top + ZONE_NAME + 2 * ZONE_RIM,
  ];
  const y = top - ZONE_NAME - ZONE_RIM;
  bars.push({ at: [middle - size[0] / 2, y], size, label: zone.label, tone: 'frame', rim: zone.tone ?? 'faint' });
  areas.set(zone.id, { at: [middle, y + size[1] / 2], size });
}
