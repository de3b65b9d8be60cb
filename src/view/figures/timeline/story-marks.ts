/** Draws the events that are only words or a sign: actions, faults, notes and the spots of a question. */
import { formatList } from '#base/format-list.ts';
import { getFullSpan, layOutSideLabel, layOutLabel, getLaneSpan } from './label-layout.ts';
import type { StoryRow } from './story-rows.ts';
import { createBoxBetween, recordEventArea, placeEvent, type TimelineSheet } from './timeline-sheet.ts';
import type { StoryEventOf, Story, StoryEvent } from './story.ts';

export type LinkEvent = StoryEventOf<'cut' | 'heal'>;

export const SPOT_RADIUS = 9;

export function drawNote(sheet: TimelineSheet, note: StoryEventOf<'note'>): void {
  const { sketch, width } = sheet;
  const words = layOutLabel(sheet, note.label, { x: width / 2, span: getFullSpan(sheet), room: width - 20 });
  const y = placeEvent(sheet, note, [createBoxBetween(0, width, words.up + 3)]);
  words.writeAt(y, note.tone ?? 'strong');
  sketch.wires.push(
    { from: [4, y], to: [words.left - 2, y], state: 'faint' },
    { from: [words.right + 2, y], to: [width - 4, y], state: 'faint' },
  );
}

export function drawAction(sheet: TimelineSheet, action: Exclude<StoryEvent, { kind: 'note' }>, step?: number): void {
  const { kind, node, label } = action;
  const { width, pitch } = sheet;
  const x = sheet.xOf(node);
  const isOutage = kind === 'crash' || kind === 'pause';
  const side = x > width / 2 + 1 ? -1 : 1;
  const words =
    (isOutage || kind === 'recovery' ? layOutSideLabel(sheet, label, node, side * 11) : undefined) ??
    layOutLabel(sheet, label, {
      x,
      span: getLaneSpan(sheet, node),
      room: Math.max(100, 1.6 * pitch),
      isAbove: isOutage,
    });
  const y = placeEvent(sheet, action, [words, createBoxBetween(x - 6, x + 6, 7)], step);
  words.writeAt(y, isOutage || kind === 'erasure' ? 'bad' : undefined);
}

/** The links of one partition share a label. */
export function drawLinkEvents(sheet: TimelineSheet, links: StoryRow<LinkEvent>, { names, lanes }: Story): void {
  const [{ kind, node, other, label, words: given }] = links;
  const isInGap = !given && links.length === 1 && Math.abs(lanes.indexOf(node) - lanes.indexOf(other)) === 1;
  const x = (sheet.xOf(node) + sheet.xOf(other)) / 2;
  const words = isInGap
    ? layOutLabel(sheet, label, { x, span: getLaneSpan(sheet, node, other), isAbove: true })
    : layOutLabel(sheet, given ?? linkWords(links, names), { x, span: getFullSpan(sheet), isAbove: true });
  // The words stand outside the shaded area: above its start, and below its end.
  const drop = kind === 'cut' ? 0 : words.up + 2;
  const box = { ...words, up: words.up - drop, down: drop + 4 };
  const y = sheet.place([box, createBoxBetween(0, sheet.width, 2)]);
  words.writeAt(y + drop, kind === 'cut' ? 'bad' : undefined);
  for (const link of links) recordEventArea(sheet, link, y, [box]);
}

function linkWords(links: StoryRow<LinkEvent>, names: readonly string[]): string {
  const [first] = links;
  const named = (nodes: readonly number[]): string => formatList(nodes.map((node) => names[node] ?? ''));
  const facing = (end: number): readonly number[] =>
    links.flatMap(({ node, other }) => [node, other].filter((each) => each !== end && (node === end || other === end)));
  const [few = [], many = []] = [facing(first.other), facing(first.node)].toSorted(
    (one, other) => one.length - other.length,
  );
  const isSplit =
    few.length * many.length === links.length && few.every((end) => many.every((far) => facing(end).includes(far)));
  if (links.length === 1 || !isSplit) {
    return `${first.label} between ${links.map(({ node, other }) => named([node, other])).join(', ')}`;
  }
  const [state, preposition] = first.kind === 'cut' ? ['cut off', 'from'] : ['reconnected', 'to'];
  const rest = few.length === 1 && many.length === names.length - 1 ? '' : ` ${preposition} ${named(many)}`;
  return `${named(few)} ${few.length > 1 ? 'are' : 'is'} ${state}${rest}`;
}

/** A spot stands beside the fact that it points at, and otherwise on its lane. */
export function drawSpot(sheet: TimelineSheet, spot: StoryEventOf<'spot'>): void {
  const [, area] =
    [...sheet.areas].findLast(([event]) => event.kind === 'fact' && event.node === spot.node && event.at === spot.at) ??
    [];
  const around = (x: number) => [createBoxBetween(x - SPOT_RADIUS, x + SPOT_RADIUS, SPOT_RADIUS + 2)];
  if (!area) return void placeEvent(sheet, spot, around(sheet.xOf(spot.node)));
  const hasRoom = area.left > sheet.gutter + 2 * SPOT_RADIUS;
  recordEventArea(sheet, spot, area.y, around(hasRoom ? area.left - SPOT_RADIUS + 2 : area.right + SPOT_RADIUS - 2));
}
