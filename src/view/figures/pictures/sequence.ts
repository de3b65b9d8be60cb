/**
 * Lays out a sequence diagram: messages between lanes, with time running downwards. An event is a message if it has
 * `from`, happens on one lane if it has `at`, and is otherwise a heading. Each event gets its own row unless it has
 * `isBeside` set. See `canvas.ts` for states, slots and units.
 */
import type { PictureOf } from '#content/figures/picture.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';
import {
  getCrownHeight,
  type SizedCanvas,
  drawServer,
  CANVAS_MARGIN,
  createCanvas,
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
  type PictureCanvas,
  sum,
  estimateLabelWidth,
  drawTextLines,
} from './canvas.ts';

type Sequence = PictureOf<'sequence'>;
type SequenceEvent = Sequence['events'][number];

/** The height needed for an arrow below its label, or for a late message's arrival. */
const ARROW_HEIGHT = 10;
const PILL_ROW_HEIGHT = 24;
/** The distance between the receiver's lane and the vertical line that shows a late message waiting. */
const LATE_MESSAGE_OFFSET = 11;

interface LaneLayout {
  readonly width: number;
  readonly xOf: (lane: string | undefined) => number;
}

export function layOutSequence(
  picture: Sequence,
  { states, width, targets }: PictureLayoutContext<Sequence>,
): SizedCanvas {
  const laneIds = listDistinctParts(states.map(({ lanes }) => lanes)).map(({ id }) => id);
  const laneXs = laneIds.map((_, index) => getColumnFraction(index, laneIds.length) * width);
  const lanes: LaneLayout = { width, xOf: (lane) => laneXs[laneIds.indexOf(lane ?? '')] ?? 0 };
  const wrapNote = ({ id, note }: Sequence['lanes'][number]) =>
    wrapLabel(note, getAvailableWidth(lanes.xOf(id), laneXs, width));
  const servers = states.flatMap((state) => state.lanes);
  const headerY = CANVAS_MARGIN + maxOrZero(servers.map(getCrownHeight)) + NODE_RADIUS;
  // The first row starts below the servers at the head of the lanes, and their notes.
  const firstRowTop = headerY + NODE_RADIUS + 3 + maxOrZero(servers.map((lane) => wrapNote(lane).length)) * LINE_HEIGHT;

  const getEventSlots = ({ events }: Sequence) => assignPartSlots(states[0]?.events ?? [], events);
  const getSlotHeight = (event: SequenceEvent | undefined): number =>
    event ? Math.max(getEventHeight(event, lanes), targets.includes(event.id ?? '') ? MIN_TAP_TARGET_UNITS : 0) : 0;
  /** Returns each slot's largest measurement across all states, so that rows don't move. */
  const measureSlots = (measure: (event: SequenceEvent | undefined, state: Sequence) => number): readonly number[] =>
    maxPerSlot(states.map((state) => getEventSlots(state).map((event) => measure(event, state))));
  // A slot's flag is 1 if it starts a new row. The first slot is always in row 0, so the sum skips its flag.
  const rowStartFlags = measureSlots((event) => (event && !event.isBeside ? 1 : 0));
  const rowBySlot = rowStartFlags.map((_, slot) => sum(rowStartFlags.slice(1, slot + 1)));
  const computeMaxPerRow = (slotValues: readonly number[]): readonly number[] =>
    [...new Set(rowBySlot)].map((row) => maxOrZero(slotValues.filter((_, slot) => rowBySlot[slot] === row)));
  const rowHeights = computeMaxPerRow(measureSlots(getSlotHeight));
  // A row whose event overtakes a late message needs extra space below it for that message's arrival.
  const arrivalHeights = computeMaxPerRow(
    measureSlots((event, state) => (isOvertaking(event, state) ? ARROW_HEIGHT + 2 : 0)),
  );
  const getRowTop = (row: number): number =>
    firstRowTop + sum(rowHeights.slice(0, row)) + sum(arrivalHeights.slice(0, row));
  const height = getRowTop(rowHeights.length) + CANVAS_MARGIN + 2;

  const canvas = createCanvas();
  for (const lane of picture.lanes) {
    const x = lanes.xOf(lane.id);
    canvas.wires.push({ from: [x, headerY], to: [x, height - CANVAS_MARGIN], state: 'faint' });
    drawServer(canvas, lane, [clampToCanvas(x, 2 * getServerHalfSize(lane)[0], width), headerY]);
    drawTextLines(canvas, wrapNote(lane), [x, headerY + NODE_RADIUS + 2], lane.tone);
  }
  const slots = getEventSlots(picture);
  /** Returns the bottom of the row that holds this event, or `undefined` if there's no such event. */
  const findEventBottom = (id: string | undefined): number | undefined => {
    const row = rowBySlot[slots.findIndex((event) => id !== undefined && event?.id === id)];
    return row === undefined ? undefined : getRowTop(row + 1);
  };
  for (const [slot, event] of slots.entries()) {
    if (!event) continue;
    const row = rowBySlot[slot] ?? 0;
    const y = getRowTop(row) + ((rowHeights[row] ?? 0) - getEventHeight(event, lanes)) / 2;
    const endY = findEventBottom(event.arrivesAfter ?? event.until);
    if (event.from) {
      // A cut runs to the bottom of the diagram. A late message arrives just above the bottom of the overtaking event's
      // row.
      drawMessage(canvas, event, lanes, y, event.state === 'cut' ? height - CANVAS_MARGIN : endY && endY - 5);
    } else if (event.at) {
      drawLaneEvent(canvas, event, lanes, y + getEventCrownHeight(event) + PILL_ROW_HEIGHT / 2, endY);
    } else drawTextLines(canvas, wrapEventLabel(event, lanes), [width / 2, y + 3], event.tone ?? 'strong');
  }
  return { ...canvas, height };
}

const isOvertaking = (event: SequenceEvent | undefined, { events }: Sequence): boolean =>
  event?.id !== undefined && events.some(({ arrivesAfter }) => arrivesAfter === event.id);

const wrapEventLabel = ({ from, to, label }: SequenceEvent, { xOf, width }: LaneLayout): readonly string[] =>
  wrapLabel(label, from ? Math.abs(xOf(to) - xOf(from)) - 8 : width - 2 * CANVAS_MARGIN);

const getEventCrownHeight = ({ hasCrown }: SequenceEvent): number => (hasCrown ? 11 : 0);

function getEventHeight(event: SequenceEvent, lanes: LaneLayout): number {
  if (event.at) return PILL_ROW_HEIGHT + getEventCrownHeight(event);
  return wrapEventLabel(event, lanes).length * LINE_HEIGHT + (event.from ? ARROW_HEIGHT : 5);
}

/**
 * Draws a message, or a cut link, with its label. `endY` is the y coordinate at which a late message arrives or a cut
 * ends, and is `undefined` for an ordinary message.
 */
function drawMessage(
  canvas: PictureCanvas,
  event: SequenceEvent,
  lanes: LaneLayout,
  top: number,
  endY: number | undefined,
): void {
  const { id, state, tone } = event;
  const fromX = lanes.xOf(event.from);
  const toX = lanes.xOf(event.to);
  const labelLines = wrapEventLabel(event, lanes);
  const y = top + labelLines.length * LINE_HEIGHT + 4;
  const direction = Math.sign(toX - fromX);
  const centreX = (fromX + toX) / 2;
  drawTextLines(canvas, labelLines, [centreX, top], tone ?? (state === 'cut' ? 'bad' : 'strong'));
  canvas.areas.set(id, { at: [centreX, (top + y + 5) / 2], size: [Math.abs(toX - fromX) - 4, y - top + 9] });
  const wireStart = { from: [fromX, y] satisfies [number, number], tone };
  if (state === 'lost') {
    canvas.wires.push({ ...wireStart, to: [toX - direction * 20, y], state: 'dashed' });
    canvas.crosses.push({ at: [toX - direction * 14, y] });
  } else if (state === 'waiting') {
    canvas.wires.push({ ...wireStart, to: [toX - direction * 20, y], state: 'dashed', hasArrow: true });
  } else if (endY === undefined) {
    canvas.wires.push({ ...wireStart, to: [toX - direction * 2, y], hasArrow: true });
  } else if (state === 'cut') {
    canvas.wires.push({ from: [centreX, y + 3], to: [centreX, endY], state: 'dashed', tone: 'bad' });
    canvas.crosses.push({ at: [centreX, y + 3] });
  } else {
    // A late message stops short of the receiver's lane, runs down beside it, and then arrives.
    const x = toX - direction * LATE_MESSAGE_OFFSET;
    canvas.wires.push(
      { ...wireStart, to: [x, y], state: 'dashed' },
      { from: [x, y], to: [x, endY], state: 'dashed', tone },
      { from: [x, endY], to: [toX - direction, endY], hasArrow: true, tone },
    );
  }
}

/**
 * Draws an event that happens on a single lane: a pill, a box down to `endY` if it spans later events (as a pause
 * does), or a cross if the lane goes down.
 */
function drawLaneEvent(
  canvas: PictureCanvas,
  event: SequenceEvent,
  { xOf, width }: LaneLayout,
  y: number,
  endY: number | undefined,
): void {
  const { id, at, label, state, hasCrown } = event;
  const x = xOf(at);
  if (state !== 'down') {
    const labelWidth = pillWidth(label);
    const centreX = clampToCanvas(x, labelWidth + 8, width);
    const tone = event.tone === 'faint' ? undefined : event.tone;
    // Only nodes can have a crown, so add a dot node behind the label to carry it.
    if (hasCrown) canvas.nodes.push({ id: `crown-${x}-${y}`, at: [centreX, y - 3], size: 'dot', hasCrown });
    if (endY === undefined) canvas.notes.push({ at: [centreX, y], text: label, isPill: true, tone });
    else {
      canvas.bars.push({
        at: [centreX - labelWidth / 2, y - 10],
        size: [labelWidth, endY - y + 8],
        label,
        tone: tone === 'good' || tone === 'bad' ? tone : 'faint',
      });
    }
    canvas.areas.set(id, { at: [centreX, y], size: [labelWidth + 8, PILL_ROW_HEIGHT + 2] });
    return;
  }
  // The cross's label goes on the side that faces the middle of the diagram.
  const direction = x > width / 2 ? -1 : 1;
  canvas.crosses.push({ at: [x, y] });
  drawTextLines(
    canvas,
    wrapLabel(label, Infinity),
    [x + direction * 11, y - LINE_HEIGHT / 2],
    event.tone ?? 'bad',
    direction > 0 ? 'start' : 'end',
  );
  canvas.areas.set(id, {
    at: [x + (direction * estimateLabelWidth(label)) / 2, y],
    size: [estimateLabelWidth(label) + 30, PILL_ROW_HEIGHT],
  });
}
