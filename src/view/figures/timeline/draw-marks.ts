/** Draws the events that are just a label or a symbol: actions, faults, notes and a question's answer spots. */
import { formatList } from '#base/format-list.ts';
import { getFullSpan, layOutSideLabel, layOutLabel, getLaneSpan } from './label-layout.ts';
import type { TimelineRow } from './timeline-rows.ts';
import { createBoxBetween, recordEventArea, placeEvent, type TimelineSheet } from './timeline-sheet.ts';
import type { TimelineEventOf, TimelineData, TimelineEvent } from './events.ts';

export type LinkEvent = TimelineEventOf<'cut' | 'heal'>;

export const SPOT_RADIUS = 9;

/** Draws a note in the centre, with a faint line across the canvas on each side. */
export function drawNote(sheet: TimelineSheet, note: TimelineEventOf<'note'>): void {
  const { canvas, width } = sheet;
  const labelLayout = layOutLabel(sheet, note.label, { x: width / 2, span: getFullSpan(sheet), maxWidth: width - 20 });
  const y = placeEvent(sheet, note, [createBoxBetween(0, width, labelLayout.up + 3)]);
  labelLayout.drawAt(y, note.tone ?? 'strong');
  canvas.wires.push(
    { from: [4, y], to: [labelLayout.left - 2, y], state: 'faint' },
    { from: [labelLayout.right + 2, y], to: [width - 4, y], state: 'faint' },
  );
}

/** Draws the label of an event on one lane. An outage's or recovery's label goes beside the lane if it fits. */
export function drawAction(
  sheet: TimelineSheet,
  action: Exclude<TimelineEvent, { kind: 'note' }>,
  minStep?: number,
): void {
  const { kind, node, label } = action;
  const { width, laneSpacing } = sheet;
  const x = sheet.xOf(node);
  const isOutage = kind === 'crash' || kind === 'pause';
  // Side labels point towards the centre of the canvas: -1 is left, and 1 is right.
  const side = x > width / 2 + 1 ? -1 : 1;
  const labelLayout =
    (isOutage || kind === 'recovery' ? layOutSideLabel(sheet, label, node, side * 11) : undefined) ??
    layOutLabel(sheet, label, {
      x,
      span: getLaneSpan(sheet, node),
      maxWidth: Math.max(100, 1.6 * laneSpacing),
      isAbove: isOutage,
    });
  const y = placeEvent(sheet, action, [labelLayout, createBoxBetween(x - 6, x + 6, 7)], minStep);
  labelLayout.drawAt(y, isOutage || kind === 'erasure' ? 'bad' : undefined);
}

/** Draws links being cut or restored. All the links of one partition share a label. */
export function drawLinkEvents(
  sheet: TimelineSheet,
  links: TimelineRow<LinkEvent>,
  { names, lanes }: TimelineData,
): void {
  const [{ kind, node, other: otherNode, label, words: partitionLabel }] = links;
  const isInGap =
    !partitionLabel && links.length === 1 && Math.abs(lanes.indexOf(node) - lanes.indexOf(otherNode)) === 1;
  const x = (sheet.xOf(node) + sheet.xOf(otherNode)) / 2;
  const labelLayout = isInGap
    ? layOutLabel(sheet, label, { x, span: getLaneSpan(sheet, node, otherNode), isAbove: true })
    : layOutLabel(sheet, partitionLabel ?? describeLinkEvents(links, names), {
        x,
        span: getFullSpan(sheet),
        isAbove: true,
      });
  // The label goes outside the shaded area: above it for a cut, and below it for a heal.
  const yOffset = kind === 'cut' ? 0 : labelLayout.up + 2;
  const box = { ...labelLayout, up: labelLayout.up - yOffset, down: yOffset + 4 };
  const y = sheet.place([box, createBoxBetween(0, sheet.width, 2)]);
  labelLayout.drawAt(y + yOffset, kind === 'cut' ? 'bad' : undefined);
  for (const link of links) recordEventArea(sheet, link, y, [box]);
}

/** Returns text such as "A is cut off from B and C" if the links separate two groups, and otherwise lists the links. */
function describeLinkEvents(links: TimelineRow<LinkEvent>, names: readonly string[]): string {
  const [firstLink] = links;
  const formatNames = (nodes: readonly number[]): string => formatList(nodes.map((node) => names[node] ?? ''));
  const findPeers = (end: number): readonly number[] =>
    links.flatMap(({ node, other }) => [node, other].filter((peer) => peer !== end && (node === end || other === end)));
  // If the links join every node of one group to every node of another, each end's peers are the opposite group.
  const [smallerSide = [], largerSide = []] = [findPeers(firstLink.other), findPeers(firstLink.node)].toSorted(
    (a, b) => a.length - b.length,
  );
  const separatesTwoGroups =
    smallerSide.length * largerSide.length === links.length &&
    smallerSide.every((end) => largerSide.every((peer) => findPeers(end).includes(peer)));
  if (links.length === 1 || !separatesTwoGroups) {
    return `${firstLink.label} between ${links.map(({ node, other }) => formatNames([node, other])).join(', ')}`;
  }
  const [state, preposition] = firstLink.kind === 'cut' ? ['cut off', 'from'] : ['reconnected', 'to'];
  // There's no need to name the other side if one machine is separated from all the others.
  const otherSideText =
    smallerSide.length === 1 && largerSide.length === names.length - 1
      ? ''
      : ` ${preposition} ${formatNames(largerSide)}`;
  return `${formatNames(smallerSide)} ${smallerSide.length > 1 ? 'are' : 'is'} ${state}${otherSideText}`;
}

/** Places an answer spot beside the fact that it points at, or on its lane if there's no such fact. */
export function drawSpot(sheet: TimelineSheet, spot: TimelineEventOf<'spot'>): void {
  const [, area] =
    [...sheet.areas].findLast(([event]) => event.kind === 'fact' && event.node === spot.node && event.at === spot.at) ??
    [];
  const boxesAround = (x: number) => [createBoxBetween(x - SPOT_RADIUS, x + SPOT_RADIUS, SPOT_RADIUS + 2)];
  if (!area) return void placeEvent(sheet, spot, boxesAround(sheet.xOf(spot.node)));
  const fitsOnLeft = area.left > sheet.gutter + 2 * SPOT_RADIUS;
  recordEventArea(
    sheet,
    spot,
    area.y,
    boxesAround(fitsOnLeft ? area.left - SPOT_RADIUS + 2 : area.right + SPOT_RADIUS - 2),
  );
}
