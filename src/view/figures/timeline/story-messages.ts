/** Draws the messages of a story. Only one that has arrived touches the lane of its receiver. */
import { sum } from '#figures/pictures/sketch.ts';
import { labelBeside, labelOn, spanOf, type Label } from './labels.ts';
import { boxBetween, type Sheet } from './sheet.ts';
import type { EventOf, StoryEvent } from './story.ts';

export type Passage = EventOf<'arrival' | 'loss'>;

/** A message that was held back. It runs down beside its sender's lane, from where it was sent to where it crosses. */
export interface Delay {
  readonly sending: string;
  readonly x: number;
  readonly bottom: number;
}

const [FIRST_TRACK, NEXT_TRACK] = [11, 5];

/** Whether another move is drawn between the sending of a message and its arrival. */
export function isDelayed(passage: Passage, events: readonly StoryEvent[]): boolean {
  const sent = events.findIndex((event) => event.kind === 'sending' && event.id === passage.sending);
  return events.slice(sent + 1, events.indexOf(passage)).some(({ kind }) => kind !== 'sending' && kind !== 'note');
}

/** A waiting message is a stub at its sender. Returns its height. */
export function drawStub(sheet: Sheet, { node, label, waiting }: EventOf<'sending'>): number {
  const { sketch, xOf, pitch } = sheet;
  const x = xOf(node);
  const ways = [...new Set(waiting.map(({ to }) => Math.sign(xOf(to) - x)))];
  const length = Math.min(26, pitch * 0.34);
  const words =
    ways.map((way) => labelBeside(sheet, label, node, way * (length + 8))).find(Boolean) ??
    labelAtSender(sheet, label, node, sum(ways));
  const y = sheet.place([words, ...ways.map((way) => boxBetween(x, x + way * (length + 4), 7))]);
  words.writeAt(y, 'strong');
  for (const way of ways) {
    sketch.wires.push({ from: [x, y], to: [x + way * length, y], state: 'dashed' });
    sketch.nodes.push({ id: `stub ${y} ${way}`, at: [x + way * length, y], size: 'dot' });
  }
  return y;
}

/** Returns the height at which the message crosses. With `sentY` it was held back, and is added to the `delays`. */
export function drawPassage(sheet: Sheet, passage: Passage, sentY: number | undefined, delays: Delay[]): number {
  const { sketch, xOf } = sheet;
  const { kind, from, node, label, sending } = passage;
  const [laneX, toX] = [xOf(from), xOf(node)];
  const way = Math.sign(toX - laneX);
  const inUse = delays.filter((other) => other.sending !== sending && other.bottom > (sentY ?? Infinity));
  const taken = new Set(inUse.map((other) => other.x));
  let x = sentY === undefined ? laneX : laneX + way * FIRST_TRACK;
  while (taken.has(x)) x += way * NEXT_TRACK;
  const text = kind === 'loss' ? `${label} (lost)` : label;
  const crossesLanes = Math.abs(toX - laneX) > 1.5 * sheet.pitch;
  const room = Math.max(Math.abs(toX - x) + 16, 104);
  const words = crossesLanes
    ? labelAtSender(sheet, text, from, way)
    : labelOn(sheet, text, { x: (x + toX) / 2, span: spanOf(sheet, from, node), room, isAbove: true });
  const y = sheet.place([words, boxBetween(laneX, toX, kind === 'loss' ? 7 : 4)]);
  words.writeAt(y, kind === 'loss' ? 'bad' : 'strong');
  if (sentY !== undefined) {
    delays.push({ sending, x, bottom: y });
    sketch.wires.push({ from: [laneX, sentY], to: [x, sentY + 5] }, { from: [x, sentY + 5], to: [x, y] });
  }
  if (kind === 'loss') {
    sketch.wires.push({ from: [x, y], to: [toX - way * 20, y], state: 'dashed' });
    sketch.crosses.push({ at: [toX - way * 14, y] });
  } else sketch.wires.push({ from: [x, y], to: [toX - way * 2, y], hasArrow: true });
  return y;
}

/** Stands above the start of a message and leans the `way` that it goes, but stays nearest to its sender. */
function labelAtSender(sheet: Sheet, text: string, sender: number, way: number): Label {
  const x = sheet.xOf(sender) + way * sheet.pitch * 0.3;
  return labelOn(sheet, text, { x, span: spanOf(sheet, sender), isAbove: true });
}
