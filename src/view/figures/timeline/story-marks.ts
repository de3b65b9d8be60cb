/** Draws the events that are only words or a sign: actions, faults, notes and the spots of a question. */
import { listed } from '#base/format-list.ts';
import { fullSpan, labelBeside, labelOn, spanOf } from './label-layout.ts';
import type { Row } from './story-rows.ts';
import { boxBetween, claim, placeEvent, type Sheet } from './timeline-sheet.ts';
import type { EventOf, Story, StoryEvent } from './story.ts';

export type Link = EventOf<'cut' | 'heal'>;

export const SPOT_RADIUS = 9;

export function drawNote(sheet: Sheet, note: EventOf<'note'>): void {
  const { sketch, width } = sheet;
  const words = labelOn(sheet, note.label, { x: width / 2, span: fullSpan(sheet), room: width - 20 });
  const y = placeEvent(sheet, note, [boxBetween(0, width, words.up + 3)]);
  words.writeAt(y, note.tone ?? 'strong');
  sketch.wires.push(
    { from: [4, y], to: [words.left - 2, y], state: 'faint' },
    { from: [words.right + 2, y], to: [width - 4, y], state: 'faint' },
  );
}

export function drawAction(sheet: Sheet, action: Exclude<StoryEvent, { kind: 'note' }>, step?: number): void {
  const { kind, node, label } = action;
  const { width, pitch } = sheet;
  const x = sheet.xOf(node);
  const isOutage = kind === 'crash' || kind === 'pause';
  const side = x > width / 2 + 1 ? -1 : 1;
  const words =
    (isOutage || kind === 'recovery' ? labelBeside(sheet, label, node, side * 11) : undefined) ??
    labelOn(sheet, label, { x, span: spanOf(sheet, node), room: Math.max(100, 1.6 * pitch), isAbove: isOutage });
  const y = placeEvent(sheet, action, [words, boxBetween(x - 6, x + 6, 7)], step);
  words.writeAt(y, isOutage || kind === 'erasure' ? 'bad' : undefined);
}

/** The links of one partition share a label. */
export function drawLinks(sheet: Sheet, links: Row<Link>, { names, lanes }: Story): void {
  const [{ kind, node, other, label, words: given }] = links;
  const isInGap = !given && links.length === 1 && Math.abs(lanes.indexOf(node) - lanes.indexOf(other)) === 1;
  const x = (sheet.xOf(node) + sheet.xOf(other)) / 2;
  const words = isInGap
    ? labelOn(sheet, label, { x, span: spanOf(sheet, node, other), isAbove: true })
    : labelOn(sheet, given ?? linkWords(links, names), { x, span: fullSpan(sheet), isAbove: true });
  // The words stand outside the shaded area: above its start, and below its end.
  const drop = kind === 'cut' ? 0 : words.up + 2;
  const box = { ...words, up: words.up - drop, down: drop + 4 };
  const y = sheet.place([box, boxBetween(0, sheet.width, 2)]);
  words.writeAt(y + drop, kind === 'cut' ? 'bad' : undefined);
  for (const link of links) claim(sheet, link, y, [box]);
}

function linkWords(links: Row<Link>, names: readonly string[]): string {
  const [first] = links;
  const named = (nodes: readonly number[]): string => listed(nodes.map((node) => names[node] ?? ''));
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
export function drawSpot(sheet: Sheet, spot: EventOf<'spot'>): void {
  const [, area] =
    [...sheet.areas].findLast(([event]) => event.kind === 'fact' && event.node === spot.node && event.at === spot.at) ??
    [];
  const around = (x: number) => [boxBetween(x - SPOT_RADIUS, x + SPOT_RADIUS, SPOT_RADIUS + 2)];
  if (!area) return void placeEvent(sheet, spot, around(sheet.xOf(spot.node)));
  const hasRoom = area.left > sheet.gutter + 2 * SPOT_RADIUS;
  claim(sheet, spot, area.y, around(hasRoom ? area.left - SPOT_RADIUS + 2 : area.right + SPOT_RADIUS - 2));
}
