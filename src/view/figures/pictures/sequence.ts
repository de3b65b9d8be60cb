/** Lays out messages between lanes. An event has a row of its own unless it `isBeside` another, and time runs downwards. */
import type { PictureOf } from '#content/figures/picture.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';
import {
  getCrownHeight,
  type SizedSketch,
  drawServer,
  CANVAS_MARGIN,
  createSketch,
  listDistinctParts,
  getServerHalfSize,
  assignPartSlots,
  LINE_HEIGHT,
  wrapLabel,
  maxOrZero,
  maxPerSlot,
  NODE_RADIUS,
  clampToCanvas,
  MIN_TAP_TARGET_UNITS,
  getAvailableWidth,
  type PictureLayoutContext,
  getColumnFraction,
  type Sketch,
  sum,
  estimateLabelWidth,
  drawTextLines,
} from './sketch.ts';

type Sequence = PictureOf<'sequence'>;
type Event = Sequence['events'][number];

/** The height of an arrow below its words, and of a late arrival. */
const ARROW = 10;
const PILL_ROW = 24;
/** A late message waits this far from its receiver. */
const WAIT = 11;

interface Lanes {
  readonly width: number;
  readonly xOf: (lane: string | undefined) => number;
}

export function layOutSequence(
  picture: Sequence,
  { states, width, targets }: PictureLayoutContext<Sequence>,
): SizedSketch {
  const ids = listDistinctParts(states.map(({ lanes }) => lanes)).map(({ id }) => id);
  const xs = ids.map((_, index) => getColumnFraction(index, ids.length) * width);
  const lanes: Lanes = { width, xOf: (lane) => xs[ids.indexOf(lane ?? '')] ?? 0 };
  const noteOf = ({ id, note }: Sequence['lanes'][number]) =>
    wrapLabel(note, getAvailableWidth(lanes.xOf(id), xs, width));
  const servers = states.flatMap((state) => state.lanes);
  const headY = CANVAS_MARGIN + maxOrZero(servers.map(getCrownHeight)) + NODE_RADIUS;
  const top = headY + NODE_RADIUS + 3 + maxOrZero(servers.map((lane) => noteOf(lane).length)) * LINE_HEIGHT;

  const slotsOf = ({ events }: Sequence) => assignPartSlots(states[0]?.events ?? [], events);
  const heightOf = (event: Event | undefined): number =>
    event ? Math.max(ownHeight(event, lanes), targets.includes(event.id ?? '') ? MIN_TAP_TARGET_UNITS : 0) : 0;
  const inEachSlot = (need: (event: Event | undefined, state: Sequence) => number): readonly number[] =>
    maxPerSlot(states.map((state) => slotsOf(state).map((event) => need(event, state))));
  const newRows = inEachSlot((event) => (event && !event.isBeside ? 1 : 0));
  const rows = newRows.map((_, slot) => sum(newRows.slice(1, slot + 1)));
  const inEachRow = (needs: readonly number[]): readonly number[] =>
    [...new Set(rows)].map((row) => maxOrZero(needs.filter((_, slot) => rows[slot] === row)));
  const heights = inEachRow(inEachSlot(heightOf));
  const arrivals = inEachRow(inEachSlot((event, state) => (isOvertaking(event, state) ? ARROW + 2 : 0)));
  const topOf = (row: number): number => top + sum(heights.slice(0, row)) + sum(arrivals.slice(0, row));
  const height = topOf(heights.length) + CANVAS_MARGIN + 2;

  const sketch = createSketch();
  for (const lane of picture.lanes) {
    const x = lanes.xOf(lane.id);
    sketch.wires.push({ from: [x, headY], to: [x, height - CANVAS_MARGIN], state: 'faint' });
    drawServer(sketch, lane, [clampToCanvas(x, 2 * getServerHalfSize(lane)[0], width), headY]);
    drawTextLines(sketch, noteOf(lane), [x, headY + NODE_RADIUS + 2], lane.tone);
  }
  const slots = slotsOf(picture);
  const bottomOf = (id: string | undefined): number | undefined => {
    const row = rows[slots.findIndex((other) => id !== undefined && other?.id === id)];
    return row === undefined ? undefined : topOf(row + 1);
  };
  for (const [slot, event] of slots.entries()) {
    if (!event) continue;
    const row = rows[slot] ?? 0;
    const y = topOf(row) + ((heights[row] ?? 0) - ownHeight(event, lanes)) / 2;
    const end = bottomOf(event.arrivesAfter ?? event.until);
    if (event.from)
      drawMessage(sketch, event, lanes, y, event.state === 'cut' ? height - CANVAS_MARGIN : end && end - 5);
    else if (event.at) drawAtLane(sketch, event, lanes, y + crownAbove(event) + PILL_ROW / 2, end);
    else drawTextLines(sketch, wordsOf(event, lanes), [width / 2, y + 3], event.tone ?? 'strong');
  }
  return { ...sketch, height };
}

const isOvertaking = (event: Event | undefined, { events }: Sequence): boolean =>
  event?.id !== undefined && events.some(({ arrivesAfter }) => arrivesAfter === event.id);

const wordsOf = ({ from, to, label }: Event, { xOf, width }: Lanes): readonly string[] =>
  wrapLabel(label, from ? Math.abs(xOf(to) - xOf(from)) - 8 : width - 2 * CANVAS_MARGIN);

const crownAbove = ({ hasCrown }: Event): number => (hasCrown ? 11 : 0);

function ownHeight(event: Event, lanes: Lanes): number {
  if (event.at) return PILL_ROW + crownAbove(event);
  return wordsOf(event, lanes).length * LINE_HEIGHT + (event.from ? ARROW : 5);
}

/** `endY` is where a late message arrives, or where a cut ends. */
function drawMessage(sketch: Sketch, event: Event, lanes: Lanes, top: number, endY: number | undefined): void {
  const { id, state, tone } = event;
  const fromX = lanes.xOf(event.from);
  const toX = lanes.xOf(event.to);
  const words = wordsOf(event, lanes);
  const y = top + words.length * LINE_HEIGHT + 4;
  const way = Math.sign(toX - fromX);
  const middle = (fromX + toX) / 2;
  drawTextLines(sketch, words, [middle, top], tone ?? (state === 'cut' ? 'bad' : 'strong'));
  sketch.areas.set(id, { at: [middle, (top + y + 5) / 2], size: [Math.abs(toX - fromX) - 4, y - top + 9] });
  const start = { from: [fromX, y] satisfies [number, number], tone };
  if (state === 'lost') {
    sketch.wires.push({ ...start, to: [toX - way * 20, y], state: 'dashed' });
    sketch.crosses.push({ at: [toX - way * 14, y] });
  } else if (state === 'waiting') {
    sketch.wires.push({ ...start, to: [toX - way * 20, y], state: 'dashed', hasArrow: true });
  } else if (endY === undefined) {
    sketch.wires.push({ ...start, to: [toX - way * 2, y], hasArrow: true });
  } else if (state === 'cut') {
    sketch.wires.push({ from: [middle, y + 3], to: [middle, endY], state: 'dashed', tone: 'bad' });
    sketch.crosses.push({ at: [middle, y + 3] });
  } else {
    const x = toX - way * WAIT;
    sketch.wires.push(
      { ...start, to: [x, y], state: 'dashed' },
      { from: [x, y], to: [x, endY], state: 'dashed', tone },
      { from: [x, endY], to: [toX - way, endY], hasArrow: true, tone },
    );
  }
}

/** `endY` is where something ends that goes on during later events. */
function drawAtLane(sketch: Sketch, event: Event, { xOf, width }: Lanes, y: number, endY: number | undefined): void {
  const { id, at, label, state, hasCrown } = event;
  const x = xOf(at);
  if (state !== 'down') {
    const across = pillWidth(label);
    const centre = clampToCanvas(x, across + 8, width);
    const tone = event.tone === 'faint' ? undefined : event.tone;
    // Only a node wears a crown, so a dot stands behind the words.
    if (hasCrown) sketch.nodes.push({ id: `crown-${x}-${y}`, at: [centre, y - 3], size: 'dot', hasCrown });
    if (endY === undefined) sketch.notes.push({ at: [centre, y], text: label, isPill: true, tone });
    else {
      sketch.bars.push({
        at: [centre - across / 2, y - 10],
        size: [across, endY - y + 8],
        label,
        tone: tone === 'good' || tone === 'bad' ? tone : 'faint',
      });
    }
    sketch.areas.set(id, { at: [centre, y], size: [across + 8, PILL_ROW + 2] });
    return;
  }
  const way = x > width / 2 ? -1 : 1;
  sketch.crosses.push({ at: [x, y] });
  drawTextLines(
    sketch,
    wrapLabel(label, Infinity),
    [x + way * 11, y - LINE_HEIGHT / 2],
    event.tone ?? 'bad',
    way > 0 ? 'start' : 'end',
  );
  sketch.areas.set(id, {
    at: [x + (way * estimateLabelWidth(label)) / 2, y],
    size: [estimateLabelWidth(label) + 30, PILL_ROW],
  });
}
