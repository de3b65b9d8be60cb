/**
 * Lays a story out as a sequence picture, with the same parts and signs. A run is several times as long as the picture of
 * a step, so an event gets no row of its own, but moves up as far as its order allows.
 */
import type { Canvas } from '#figures/pictures/lay-out.ts';
import { linesOf, onCanvas, REACH } from '#figures/pictures/sketch.ts';
import { pillWidth } from '#ui/drawing/geometry.ts';
import { boxBetween, emptySheet, labelOn, type Sheet } from './sheet.ts';
import { drawPassage, drawStub, isDelayed, type Delay, type Passage } from './story-messages.ts';
import type { EventOf, Story, StoryEvent } from './story.ts';

/**
 * The canvas has neither the lanes nor their names, because these stay in place while it scrolls. An outage that is not
 * over reaches beyond its end by the `overhang`.
 */
export function layOutStory(story: Story, width: number, overhang = 0): Canvas {
  const { events, lanes, names } = story;
  const sheet = emptySheet(lanes, width);
  const sentAt = new Map<string, number | undefined>();
  const delays: Delay[] = [];
  const heights = events.map((event, index): number => {
    if (event.kind === 'sending') {
      sentAt.set(event.id, drawSending(sheet, event, events));
      return 0;
    }
    if (isPassage(event)) {
      const y = drawPassage(sheet, event, isDelayed(event, events) ? sentAt.get(event.sending) : undefined, delays);
      sentAt.set(event.sending, sentAt.get(event.sending) ?? y);
      return y;
    }
    if (event.kind === 'fact') return drawFact(sheet, event, events[index - 1]);
    if (event.kind === 'lapse') return drawFact(sheet, { ...event, kind: 'fact', hasCrown: false }, events[index - 1]);
    if (event.kind === 'note') return drawNote(sheet, event);
    return 'other' in event ? drawLink(sheet, event, story) : drawAction(sheet, event);
  });
  const height = Math.ceil(sheet.bottom() + 6);
  drawOutages(sheet, story, heights, height + overhang);
  const { areas: _none, ...parts } = sheet.sketch;
  const meaning = `A timeline with lanes for ${lanes.map((node) => names[node]).join(', ')}.`;
  return { scene: { ...parts, meaning }, width, height, reach: REACH, areaOf: () => undefined };
}

const isPassage = (event: StoryEvent): event is Passage => event.kind === 'arrival' || event.kind === 'loss';

/** A sending needs no room if one of its messages crosses at once. */
function drawSending(sheet: Sheet, sending: EventOf<'sending'>, events: readonly StoryEvent[]): number | undefined {
  if (sending.waiting.length > 0) return drawStub(sheet, sending);
  const first = events.filter(isPassage).find((passage) => passage.sending === sending.id);
  if (!first || !isDelayed(first, events)) return undefined;
  const x = sheet.xOf(sending.node);
  const y = sheet.place([{ left: x - 8, right: x + 8, up: 4, down: 7 }], 4);
  sheet.sketch.bars.push({ at: [x - 3, y - 3], size: [6, 6] });
  return y;
}

function drawFact(sheet: Sheet, fact: EventOf<'fact'>, previous: StoryEvent | undefined): number {
  const { sketch, width } = sheet;
  const { node, label, tone, hasCrown, move } = fact;
  const isSimultaneous = previous?.kind === 'fact' && previous.move === move;
  let y = 0;
  for (const text of linesOf(label, width * 0.75)) {
    const half = pillWidth(text) / 2;
    const x = onCanvas(sheet.xOf(node), 2 * half + 4, width);
    const crownX = x + (x > width / 2 ? -1 : 1) * (half + 12);
    const crown = hasCrown ? [boxBetween(crownX - 9, crownX + 9, 8)] : [];
    y = sheet.place([boxBetween(x - half, x + half, 11.5), ...crown], isSimultaneous ? 0 : undefined);
    sketch.notes.push({ at: [x, y], text, tone, isPill: true });
    // Only a node wears a crown, so a faint dot stands below it, which the timeline does not paint.
    if (hasCrown)
      sketch.nodes.push({ id: `crown ${x} ${y}`, at: [crownX, y + 13], size: 'dot', state: 'faint', hasCrown });
  }
  return y;
}

function drawNote(sheet: Sheet, { label }: EventOf<'note'>): number {
  const { sketch, width } = sheet;
  const words = labelOn(sheet, label, { x: width / 2, room: width - 20 });
  const y = sheet.place([boxBetween(0, width, words.up + 3)]);
  words.writeAt(y, 'strong');
  sketch.wires.push(
    { from: [4, y], to: [words.left - 2, y], state: 'faint' },
    { from: [words.right + 2, y], to: [width - 4, y], state: 'faint' },
  );
  return y;
}

function drawAction(sheet: Sheet, { kind, node, label }: Exclude<StoryEvent, { kind: 'note' }>): number {
  const { sketch, width, pitch } = sheet;
  const x = sheet.xOf(node);
  const isFault = kind === 'crash' || kind === 'pause' || kind === 'erasure';
  const side = x > width / 2 + 1 ? -1 : 1;
  const words =
    isFault || kind === 'recovery'
      ? labelOn(sheet, label, { x: x + side * 13, room: Math.max(x, width - x) - 16, side })
      : labelOn(sheet, label, { x, room: Math.max(100, Math.min(1.6 * pitch, 2 * Math.min(x, width - x) + 16)) });
  const y = sheet.place([words, boxBetween(x - 6, x + 6, 7)]);
  words.writeAt(y, isFault ? 'bad' : undefined);
  if (kind === 'crash') sketch.crosses.push({ at: [x, y] });
  return y;
}

const areNeighbours = ({ node, other }: EventOf<'cut' | 'heal'>, { lanes }: Story): boolean =>
  Math.abs(lanes.indexOf(node) - lanes.indexOf(other)) === 1;

function drawLink(sheet: Sheet, link: EventOf<'cut' | 'heal'>, story: Story): number {
  const { kind, node, other, label } = link;
  const x = (sheet.xOf(node) + sheet.xOf(other)) / 2;
  const hasWall = areNeighbours(link, story);
  const text = hasWall ? label : `${label} between ${story.names[node]} and ${story.names[other]}`;
  const hasCross = hasWall && kind === 'cut';
  const words = labelOn(sheet, text, { x, room: sheet.width, isAbove: hasCross });
  const y = sheet.place([words, boxBetween(x - 6, x + 6, 9)]);
  words.writeAt(y, kind === 'cut' ? 'bad' : undefined);
  if (hasCross) sheet.sketch.crosses.push({ at: [x, y + 3] });
  return y;
}

/** A bar covers the lane of a machine while that is down or paused, and a wall stands in a link while that is cut. */
function drawOutages({ sketch, xOf }: Sheet, story: Story, heights: readonly number[], bottom: number): void {
  const { events } = story;
  for (const [index, event] of events.entries()) {
    const top = heights[index] ?? 0;
    const endAt = (isEnd: (later: StoryEvent) => boolean): number =>
      heights[events.findIndex((later, place) => place > index && isEnd(later))] ?? bottom;
    if (event.kind === 'crash' || event.kind === 'pause') {
      const end = endAt((later) => later.kind === 'recovery' && later.node === event.node);
      sketch.bars.push({ at: [xOf(event.node) - 3.5, top], size: [7, end - top], tone: 'faint' });
    } else if (event.kind === 'cut' && areNeighbours(event, story)) {
      const x = (xOf(event.node) + xOf(event.other)) / 2;
      const end = endAt((later) => later.kind === 'heal' && later.node === event.node && later.other === event.other);
      sketch.wires.push({ from: [x, top + 3], to: [x, end], state: 'dashed', tone: 'bad' });
    }
  }
}
