/**
 * Lays out nodes in rows, with their wires, notes and zones (frames around groups of nodes). A ring is also laid out as
 * rows, of one or two nodes each. See `canvas.ts` for states, parts and units.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureOf, PictureServer } from '#content/figures/picture.ts';
import { type NetworkPosition, computeNetworkPositions } from './network-positions.ts';
import { drawWire, type NetworkLink, buildNetworkLinks, measureLinkLabelSpace } from './network-wires.ts';
import {
  getCrownHeight,
  type SizedCanvas,
  drawServer,
  CANVAS_MARGIN,
  createCanvas,
  getServerHalfSize,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  NODE_RADIUS,
  type PictureLayoutContext,
  type PictureCanvas,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Network = PictureOf<'network'>;
type Zone = NonNullable<Network['zones']>[number];

const ZONE_PADDING = 6;
const ZONE_LABEL_HEIGHT = 17;

/** How far a row extends above and below the centres of its nodes. */
interface RowExtent {
  readonly above: number;
  readonly below: number;
}

export function layOutNetwork(
  picture: Network,
  { states, width, targets }: PictureLayoutContext<Network>,
): SizedCanvas {
  const positions = computeNetworkPositions(states, width);
  const allNodes = states.flatMap(({ nodes }) => nodes);
  const zones = states.flatMap((state) => state.zones ?? []);
  const links = states.flatMap((state) => buildNetworkLinks(state, states, positions));
  const getRowIndex = (id: string): number => positions.get(id)?.row ?? 0;
  const getZonePadding = (id: string): number => (zones.some(({ nodes }) => nodes.includes(id)) ? 2 * ZONE_PADDING : 0);
  const wrapNote = ({ id, note }: PictureServer) =>
    wrapLabel(note, (positions.get(id)?.maxNoteWidth ?? 0) - getZonePadding(id));

  // A tappable node needs a larger gap before its note, to clear the ring around it.
  const getNoteGap = ({ id }: PictureServer): number => (targets.includes(id) ? 6 : 2);

  const measureRow = (row: number): RowExtent => {
    const rowNodes = allNodes.filter(({ id }) => getRowIndex(id) === row);
    const getNoteHeight = (node: PictureServer, isAbove: boolean): number =>
      hasNoteAbove(node.id, links) === isAbove && node.note
        ? wrapNote(node).length * LINE_HEIGHT + getNoteGap(node)
        : 0;
    const labelSpaces = links.filter(({ from, to }) => from.row === row && to.row === row).map(measureLinkLabelSpace);
    return {
      above: maxOrZero([
        ...rowNodes.map((node) => NODE_RADIUS + getCrownHeight(node) + getNoteHeight(node, true)),
        ...labelSpaces.map(([above]) => above),
      ]),
      below: maxOrZero([
        ...rowNodes.map((node) => NODE_RADIUS + getNoteHeight(node, false)),
        ...labelSpaces.map(([, below]) => below),
      ]),
    };
  };
  // Stack the rows from the top, leaving room for the zones that start or end in each. A row's `y` is the centre of its
  // nodes.
  const rows: (RowExtent & { y: number })[] = [];
  let cursorY = CANVAS_MARGIN + 2;
  for (let row = 0; row <= maxOrZero([...positions.values()].map((position) => position.row)); row++) {
    const extent = measureRow(row);
    const startsZone = zones.some(({ nodes }) => Math.min(...nodes.map(getRowIndex)) === row);
    const endsZone = zones.some(({ nodes }) => maxOrZero(nodes.map(getRowIndex)) === row);
    cursorY +=
      (row > 0 ? getGapAboveRow(row, links) : 0) + (startsZone ? ZONE_LABEL_HEIGHT + ZONE_PADDING : 0) + extent.above;
    rows.push({ ...extent, y: cursorY });
    cursorY += extent.below + (endsZone ? ZONE_PADDING : 0);
  }
  const getCentre = ({ x, row }: NetworkPosition): Point => [x, rows[row]?.y ?? 0];

  const canvas = createCanvas();
  for (const zone of picture.zones ?? []) {
    const members = allNodes.filter(({ id }) => zone.nodes.includes(id));
    const edgeXs = members.flatMap((node) => {
      const halfWidth = Math.max(getServerHalfSize(node)[0], estimateLabelWidth(...wrapNote(node)) / 2) + ZONE_PADDING;
      return [-halfWidth, halfWidth].map((offset) => (positions.get(node.id)?.x ?? 0) + offset);
    });
    const firstRow = rows[Math.min(...zone.nodes.map(getRowIndex))];
    const lastRow = rows[maxOrZero(zone.nodes.map(getRowIndex))];
    if (firstRow && lastRow) drawZone(canvas, zone, edgeXs, [firstRow.y - firstRow.above, lastRow.y + lastRow.below]);
  }
  for (const link of buildNetworkLinks(picture, states, positions)) drawWire(canvas, link, getCentre, targets);
  for (const node of picture.nodes) {
    const position = positions.get(node.id);
    if (!position) continue;
    const [x, centreY] = getCentre(position);
    const noteLines = wrapNote(node);
    const topIfAbove = centreY - NODE_RADIUS - getCrownHeight(node) - getNoteGap(node) - noteLines.length * LINE_HEIGHT;
    drawServer(canvas, node, [x, centreY]);
    drawNote(canvas, node, noteLines, [
      x,
      hasNoteAbove(node.id, links) ? topIfAbove : centreY + NODE_RADIUS + getNoteGap(node),
    ]);
  }
  return { ...canvas, height: cursorY + CANVAS_MARGIN + 2 };
}

/** Draws a node's note, and adds it to the node's area. Call this after `drawServer`, which creates that area. */
function drawNote(canvas: PictureCanvas, { id, tone }: PictureServer, lines: readonly string[], [x, top]: Point): void {
  drawTextLines(canvas, lines, [x, top], tone);
  const area = canvas.areas.get(id);
  const height = lines.length * LINE_HEIGHT;
  if (area && height > 0) {
    canvas.areas.set(id, {
      ...area,
      note: { at: [x, top + height / 2], size: [estimateLabelWidth(...lines), height] },
    });
  }
}

/** A node's note goes above it if the node has wires going down and none going up. */
function hasNoteAbove(id: string, links: readonly NetworkLink[]): boolean {
  const directions = links.flatMap(({ wire, from, to }) => {
    if (wire.from === id) return Math.sign(to.row - from.row);
    return wire.to === id ? Math.sign(from.row - to.row) : [];
  });
  return directions.includes(1) && !directions.includes(-1);
}

/**
 * Returns the gap between a row and the one above. It's larger if wires cross it, and larger still if any of them has a
 * label.
 */
function getGapAboveRow(row: number, links: readonly NetworkLink[]): number {
  const crossingLinks = links.filter(
    ({ from, to }) => Math.min(from.row, to.row) < row && Math.max(from.row, to.row) >= row,
  );
  if (crossingLinks.length === 0) return 8;
  return crossingLinks.some(({ wire }) => wire.label) ? 38 : 22;
}

/**
 * Draws a zone's frame. `edgeXs` are its nodes' left and right edges, including padding. `top` and `bottom` are the
 * extent of its rows, without padding.
 */
function drawZone({ bars, areas }: PictureCanvas, zone: Zone, edgeXs: readonly number[], [top, bottom]: Point): void {
  const centreX = (Math.min(...edgeXs) + Math.max(...edgeXs)) / 2;
  const size: [number, number] = [
    Math.max(Math.max(...edgeXs) - Math.min(...edgeXs), estimateLabelWidth(zone.label) + 2 * ZONE_PADDING),
    bottom - top + ZONE_LABEL_HEIGHT + 2 * ZONE_PADDING,
  ];
  const y = top - ZONE_LABEL_HEIGHT - ZONE_PADDING;
  bars.push({ at: [centreX - size[0] / 2, y], size, label: zone.label, tone: 'frame', rim: zone.tone ?? 'faint' });
  areas.set(zone.id, { at: [centreX, y + size[1] / 2], size });
}
