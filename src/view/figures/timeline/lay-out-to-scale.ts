/**
 * Lays out a timeline that has a time axis. Every event is drawn at its exact time, and only labels move to avoid
 * overlaps. Lengths are in canvas units.
 */
import { maxOrZero, drawTextLines } from '#view/figures/pictures/canvas.ts';
import { getFullSpan, layOutLabel, type TimelineLabel } from './label-layout.ts';
import { drawEventRow, finishTimelineLayout, type TimelineLayout } from './lay-out-in-order.ts';
import { groupTimelineRows, type TimelineRow } from './timeline-rows.ts';
import {
  createBoxBetween,
  recordEventArea,
  createTimelineSheet,
  type EventArea,
  type EventBox,
  type TimelineSheet,
} from './timeline-sheet.ts';
import { drawSlantedMessage } from './draw-messages.ts';
import type { TransitEvent, TimelineData, TimelineEvent } from './events.ts';

/**
 * The fraction of the width that the time labels use. The lane names have the same padding in `timeline.module.css`.
 */
const GUTTER_FRACTION = 0.12;
const TOP_MARGIN = 24;
/** The average height for each distinct event time, before any stretching. */
const HEIGHT_PER_INSTANT = 17;
const MIN_TICK_SPACING = 34;
/**
 * A crowded timeline is stretched by the first of these factors that passes `isReadable`, or else by
 * `MAX_STRETCH_FACTOR`.
 */
const STRETCH_FACTORS = [1, 1.2, 1.4, 1.6, 1.8, 2, 2.4];
const MAX_STRETCH_FACTOR = 3;
const MAX_LABEL_DISTANCE = 16;

/** Returns a function that lays out the events that are visible so far, always on the scale of the full timeline. */
export function createScaledLayout(
  timeline: TimelineData,
  width: number,
): (visibleEvents: readonly TimelineEvent[]) => TimelineLayout {
  const times = [...new Set(timeline.events.map(({ at = 0 }) => at))];
  const startTime = times[0] ?? 0;
  const heightPerTimeUnit = (HEIGHT_PER_INSTANT * times.length) / Math.max(1, maxOrZero(times) - startTime);
  const createScale =
    (stretch: number): TimeScale =>
    (time = 0) =>
      TOP_MARGIN + (time - startTime) * heightPerTimeUnit * stretch;
  const timeToY =
    STRETCH_FACTORS.map(createScale).find((scale) =>
      isReadable(drawToScale(timeline, timeline.events, width, scale), scale),
    ) ?? createScale(MAX_STRETCH_FACTOR);
  return (visibleEvents) => {
    const sheet = drawToScale(timeline, visibleEvents, width, timeToY);
    drawTicks(sheet, timeline, timeToY);
    return finishTimelineLayout(
      sheet,
      { ...timeline, events: visibleEvents },
      visibleEvents.map(({ at }) => timeToY(at)),
      0,
    );
  };
}

/** Converts a time to a y position. */
type TimeScale = (time: number | undefined) => number;

/**
 * Whether every label is close to its event. An interval's label can be anywhere along its bar, but not past the end.
 */
function isReadable({ areas }: TimelineSheet, timeToY: TimeScale): boolean {
  const events = [...areas.keys()];
  return [...areas].every(([event, { y, up, down }]) => {
    // The last event of the same move, such as an interval's end or a message's arrival.
    const lastEvent = events.findLast(({ move }) => move === event.move) ?? event;
    if ('lasts' in event) return lastEvent === event || y + down <= timeToY(lastEvent.at);
    return y + down >= timeToY(event.at) - MAX_LABEL_DISTANCE && y - up <= timeToY(lastEvent.at) + MAX_LABEL_DISTANCE;
  });
}

/**
 * Draws `visibleEvents` on a new sheet. Hidden messages still reserve their space, so that labels stay clear of them.
 */
function drawToScale(
  timeline: TimelineData,
  visibleEvents: readonly TimelineEvent[],
  width: number,
  timeToY: TimeScale,
): TimelineSheet {
  const sheet = createTimelineSheet(timeline.lanes, width, { gutter: GUTTER_FRACTION * width });
  const lines = buildMessageLines(sheet, timeline, timeToY);
  const occupiedAreas = lines.flatMap(getAreasAlongLine);
  // Place the message labels first, because only their position shows which arrow they belong to.
  for (const event of timeline.events) {
    if (event.kind !== 'sending') continue;
    const { y, ...label } = placeMessageLabel(
      sheet,
      lines.find(({ transit }) => transit.sending === event.id) as MessageLine,
      occupiedAreas,
    );
    occupiedAreas.push({ ...label, y });
    if (!visibleEvents.includes(event)) continue;
    label.drawAt(y, 'strong');
    recordEventArea(sheet, event, y, [label]);
  }
  // Only link events (cuts and heals) share a row here. Every other event is placed on its own.
  for (const row of groupTimelineRows(visibleEvents).flatMap((sharedRow) =>
    'other' in sharedRow[0] ? [sharedRow] : sharedRow.map((event): TimelineRow => [event]),
  )) {
    const [event] = row;
    const y = timeToY(event.at);
    if ('sending' in event) {
      drawSlantedMessage(sheet, event, lines.find(({ transit }) => transit.move === event.move)?.top ?? y, y);
    } else if (event.kind === 'end') recordEventArea(sheet, event, y, [createBoxBetween(0, 0, 0)]);
    else if (event.kind !== 'sending') drawRowNearTime(sheet, row, timeline, y, occupiedAreas);
  }
  return { ...sheet, bottom: () => maxOrZero([...sheet.areas.values()].map(({ y, down }) => y + down)) + 6 };
}

/**
 * Draws a row as close to `y` as possible. The label of an event that causes a message moves up, out of that message's
 * way, if there's space nearby. Other labels move down. If the label of a clock reading or a momentary fact has moved,
 * a dot marks its exact time.
 */
function drawRowNearTime(
  sheet: TimelineSheet,
  row: TimelineRow,
  timeline: TimelineData,
  y: number,
  occupiedAreas: EventArea[],
): void {
  const [event] = row;
  const durationShape = event.kind === 'fact' && event.lasts;
  const simultaneousEvents = timeline.events.filter(
    (candidate) => 'node' in candidate && 'node' in event && candidate.node === event.node && candidate.at === event.at,
  );
  const isCause =
    !durationShape && simultaneousEvents[0] === event && simultaneousEvents.some(({ kind }) => kind === 'sending');
  const place = (boxes: readonly EventBox[]): number => {
    const yAbove = isCause ? findFreeY(boxes, y, -1, occupiedAreas) : -Infinity;
    // A bar's label goes below the top of the bar, rather than being centred on it.
    const minY = durationShape && durationShape !== 'box' ? y + maxOrZero(boxes.map(({ up }) => up)) + 5 : y;
    const freeY = yAbove > y - 3 * MAX_LABEL_DISTANCE ? yAbove : findFreeY(boxes, minY, 1, occupiedAreas);
    occupiedAreas.push(...boxes.map((box) => ({ ...box, y: freeY })));
    return freeY;
  };
  // Override the sheet's top-to-bottom placement with a search around `y`.
  drawEventRow({ ...sheet, place }, row, timeline);
  if (!durationShape && (event.kind === 'tick' || event.kind === 'fact') && sheet.areas.get(event)?.y !== y) {
    sheet.canvas.bars.push({ at: [sheet.xOf(event.node) - 3.5, y - 3.5], size: [7, 7] });
  }
}

/** A message's slanted line, from its sending to its outcome. */
interface MessageLine {
  /** The event at the end of the line. */
  readonly transit: TransitEvent;
  /** The y position at which the message was sent. */
  readonly top: number;
  /** Returns the point at `progress` (0 to 1) along the line. */
  readonly pointAt: (progress: number) => readonly [x: number, y: number];
}

const buildMessageLines = (
  { xOf }: TimelineSheet,
  { events }: TimelineData,
  timeToY: TimeScale,
): readonly MessageLine[] =>
  events.flatMap((transit): MessageLine[] => {
    if (!('sending' in transit)) return [];
    const x = xOf(transit.from);
    const top = timeToY(events.find((event) => event.kind === 'sending' && event.id === transit.sending)?.at);
    return [
      {
        transit,
        top,
        pointAt: (progress) => [x + progress * (xOf(transit.node) - x), top + progress * (timeToY(transit.at) - top)],
      },
    ];
  });

const SEGMENTS_PER_LINE = 8;

/** Approximates a slanted line with a chain of boxes, which labels then have to avoid. */
const getAreasAlongLine = ({ pointAt }: MessageLine): EventArea[] =>
  Array.from({ length: SEGMENTS_PER_LINE }, (_, segment) => {
    const [x, top] = pointAt(segment / SEGMENTS_PER_LINE);
    const [nextX, bottom] = pointAt((segment + 1) / SEGMENTS_PER_LINE);
    return { ...createBoxBetween(x, nextX, (bottom - top) / 2 + 2), y: (top + bottom) / 2 };
  });

/**
 * Finds the nearest y position at which the boxes overlap nothing, searching down (1) or up (-1). Returns `-Infinity`
 * if an upward search reaches the top of the canvas.
 */
function findFreeY(
  boxes: readonly EventBox[],
  y: number,
  direction: 1 | -1,
  occupiedAreas: readonly EventArea[],
): number {
  for (const { left, right, up, down } of boxes) {
    if (y < up) return direction > 0 ? findFreeY(boxes, up, direction, occupiedAreas) : -Infinity;
    const obstacle = occupiedAreas.find(
      (area) => area.left < right && left < area.right && area.y - area.up < y + down && y - up < area.y + area.down,
    );
    if (obstacle) {
      return findFreeY(
        boxes,
        obstacle.y + direction * (direction > 0 ? obstacle.down + up + 0.1 : obstacle.up + down + 0.1),
        direction,
        occupiedAreas,
      );
    }
  }
  return y;
}

/** Tries the label above and below the line, in each gap between lanes that the line crosses, and picks the closest. */
function placeMessageLabel(
  sheet: TimelineSheet,
  { transit, pointAt }: MessageLine,
  occupiedAreas: readonly EventArea[],
): TimelineLabel & EventArea {
  const gapCount = Math.max(1, Math.abs(transit.node - transit.from));
  const candidates = Array.from({ length: gapCount }, (_, gap) => pointAt((gap + 0.5) / gapCount)).flatMap(
    ([x, lineY], gap) => {
      const label = layOutLabel(sheet, transit.label, { x, span: getFullSpan(sheet), maxWidth: sheet.laneSpacing });
      return ([-1, 1] as const).map((direction) => {
        const y = findFreeY([label], lineY, direction, occupiedAreas);
        // Adding the direction and the gap favours positions above the line and near the sender.
        return { label, y, cost: Math.abs(y - lineY) + direction + gap };
      });
    },
  );
  const { label, y } = candidates.reduce((best, candidate) => (candidate.cost < best.cost ? candidate : best));
  return { ...label, y };
}

/**
 * Draws the time axis, with ticks at 1, 2 or 5 times a power of ten, as close together as is still legible. Ticks are
 * counted in the displayed `unit`, of which `perStep` make one unit of the timeline's time.
 */
function drawTicks(
  { canvas, shapes, gutter, width, bottom }: TimelineSheet,
  { timeAxis }: TimelineData,
  timeToY: TimeScale,
): void {
  const { unit = 'units', perStep = 1 } = timeAxis ?? {};
  const minInterval = Math.max((MIN_TICK_SPACING * perStep) / (timeToY(1) - timeToY(0)), unit === 'units' ? 1 : 0);
  const powerOfTen = 10 ** Math.floor(Math.log10(minInterval));
  const interval = ([1, 2, 5].find((digit) => digit * powerOfTen >= minInterval) ?? 10) * powerOfTen;
  for (let tickValue = 0; timeToY(tickValue / perStep) <= bottom() - 2; tickValue += interval) {
    const y = timeToY(tickValue / perStep);
    // Skip a tick whose label would be cut off at the top.
    if (y < 7) continue;
    drawTextLines(
      canvas,
      [`${Number(tickValue.toPrecision(6))}${unit === 'units' ? '' : ` ${unit}`}`],
      [4, y - 7],
      undefined,
      'start',
    );
    shapes.push({ kind: 'rule', at: [gutter + 4, y - 0.3], size: [width - gutter - 8, 0.6] });
  }
}
