/** Lays out nodes in rows, with their wires, notes and zones. A ring is rows too, with one or two nodes in each. */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureOf, PictureServer } from '#content/figures/picture.ts';
import { type NetworkPosition, computeNetworkPositions } from './network-positions.ts';
import { drawWire, type NetworkLink, buildNetworkLinks, measureLinkLabelSpace } from './network-wires.ts';
import {
  getCrownHeight,
  type SizedSketch,
  drawServer,
  CANVAS_MARGIN,
  createSketch,
  getServerHalfSize,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  NODE_RADIUS,
  type PictureLayoutContext,
  type Sketch,
  estimateLabelWidth,
  drawTextLines,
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

export function layOutNetwork(
  picture: Network,
  { states, width, targets }: PictureLayoutContext<Network>,
): SizedSketch {
  const places = computeNetworkPositions(states, width);
  const servers = states.flatMap(({ nodes }) => nodes);
  const zones = states.flatMap((state) => state.zones ?? []);
  const links = states.flatMap((state) => buildNetworkLinks(state, states, places));
  const rowOf = (id: string): number => places.get(id)?.row ?? 0;
  const inZone = (id: string): number => (zones.some(({ nodes }) => nodes.includes(id)) ? 2 * ZONE_RIM : 0);
  const noteOf = ({ id, note }: PictureServer) => wrapLabel(note, (places.get(id)?.room ?? 0) - inZone(id));

  const gapOf = ({ id }: PictureServer): number => (targets.includes(id) ? 6 : 2);

  const reachOf = (row: number): Reach => {
    const own = servers.filter(({ id }) => rowOf(id) === row);
    const noted = (node: PictureServer, isAbove: boolean): number =>
      hasNoteAbove(node.id, links) === isAbove && node.note ? noteOf(node).length * LINE_HEIGHT + gapOf(node) : 0;
    const level = links.filter(({ from, to }) => from.row === row && to.row === row).map(measureLinkLabelSpace);
    return {
      above: maxOrZero([
        ...own.map((node) => NODE_RADIUS + getCrownHeight(node) + noted(node, true)),
        ...level.map(([up]) => up),
      ]),
      below: maxOrZero([...own.map((node) => NODE_RADIUS + noted(node, false)), ...level.map(([, down]) => down)]),
    };
  };
  const rows: (Reach & { y: number })[] = [];
  let y = CANVAS_MARGIN + 2;
  for (let row = 0; row <= maxOrZero([...places.values()].map((place) => place.row)); row++) {
    const reach = reachOf(row);
    const starts = zones.some(({ nodes }) => Math.min(...nodes.map(rowOf)) === row);
    const ends = zones.some(({ nodes }) => maxOrZero(nodes.map(rowOf)) === row);
    y += (row > 0 ? gapBefore(row, links) : 0) + (starts ? ZONE_NAME + ZONE_RIM : 0) + reach.above;
    rows.push({ ...reach, y });
    y += reach.below + (ends ? ZONE_RIM : 0);
  }
  const centreOf = ({ x, row }: NetworkPosition): Point => [x, rows[row]?.y ?? 0];

  const sketch = createSketch();
  for (const zone of picture.zones ?? []) {
    const members = servers.filter(({ id }) => zone.nodes.includes(id));
    const edges = members.flatMap((node) => {
      const half = Math.max(getServerHalfSize(node)[0], estimateLabelWidth(...noteOf(node)) / 2) + ZONE_RIM;
      return [-half, half].map((side) => (places.get(node.id)?.x ?? 0) + side);
    });
    const first = rows[Math.min(...zone.nodes.map(rowOf))];
    const last = rows[maxOrZero(zone.nodes.map(rowOf))];
    if (first && last) drawZone(sketch, zone, edges, [first.y - first.above, last.y + last.below]);
  }
  for (const link of buildNetworkLinks(picture, states, places)) drawWire(sketch, link, centreOf, targets);
  for (const node of picture.nodes) {
    const place = places.get(node.id);
    if (!place) continue;
    const [x, centreY] = centreOf(place);
    const lines = noteOf(node);
    const above = centreY - NODE_RADIUS - getCrownHeight(node) - gapOf(node) - lines.length * LINE_HEIGHT;
    drawServer(sketch, node, [x, centreY]);
    writeNote(sketch, node, lines, [x, hasNoteAbove(node.id, links) ? above : centreY + NODE_RADIUS + gapOf(node)]);
  }
  return { ...sketch, height: y + CANVAS_MARGIN + 2 };
}

function writeNote(sketch: Sketch, { id, tone }: PictureServer, lines: readonly string[], [x, top]: Point): void {
  drawTextLines(sketch, lines, [x, top], tone);
  const area = sketch.areas.get(id);
  const height = lines.length * LINE_HEIGHT;
  if (area && height > 0) {
    sketch.areas.set(id, {
      ...area,
      note: { at: [x, top + height / 2], size: [estimateLabelWidth(...lines), height] },
    });
  }
}

/** A note stands above its node if wires leave downwards and none upwards. */
function hasNoteAbove(id: string, links: readonly NetworkLink[]): boolean {
  const ways = links.flatMap(({ wire, from, to }) => {
    if (wire.from === id) return Math.sign(to.row - from.row);
    return wire.to === id ? Math.sign(from.row - to.row) : [];
  });
  return ways.includes(1) && !ways.includes(-1);
}

function gapBefore(row: number, links: readonly NetworkLink[]): number {
  const crossing = links.filter(
    ({ from, to }) => Math.min(from.row, to.row) < row && Math.max(from.row, to.row) >= row,
  );
  if (crossing.length === 0) return 8;
  return crossing.some(({ wire }) => wire.label) ? 38 : 22;
}

function drawZone({ bars, areas }: Sketch, zone: Zone, edges: readonly number[], [top, bottom]: Point): void {
  const middle = (Math.min(...edges) + Math.max(...edges)) / 2;
  const size: [number, number] = [
    Math.max(Math.max(...edges) - Math.min(...edges), estimateLabelWidth(zone.label) + 2 * ZONE_RIM),
    bottom - top + ZONE_NAME + 2 * ZONE_RIM,
  ];
  const y = top - ZONE_NAME - ZONE_RIM;
  bars.push({ at: [middle - size[0] / 2, y], size, label: zone.label, tone: 'frame', rim: zone.tone ?? 'faint' });
  areas.set(zone.id, { at: [middle, y + size[1] / 2], size });
}
