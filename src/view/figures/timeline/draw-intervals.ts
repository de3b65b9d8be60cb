/**
 * Draws everything that has a duration, from its start event to its end event: roles, operations, outages and
 * partitions. Lengths are in canvas units.
 */
import { wrapBoxLabel } from './draw-facts.ts';
import type { EventArea, TimelineSheet } from './timeline-sheet.ts';
import type { TimelineEventOf, TimelineEvent } from './events.ts';

interface Interval<Event = TimelineEvent> {
  readonly event: Event;
  readonly top: number;
  readonly bottom: number;
}

const BAR_WIDTHS = { bar: 7, line: 4 };
const OVERLAPPING_BAR_OFFSET = 8.5;
const CUT_STRIP_WIDTH = 9;

/** Intervals that haven't ended extend down to `bottom`. */
export function drawIntervals(
  sheet: TimelineSheet,
  events: readonly TimelineEvent[],
  eventYs: readonly number[],
  bottom: number,
): void {
  const findIntervals = <Event extends TimelineEvent>(
    isStartEvent: (event: TimelineEvent) => event is Event,
  ): readonly Interval<Event>[] =>
    events.flatMap((event, index) => {
      if (!isStartEvent(event)) return [];
      const endIndex = events.findIndex(
        (laterEvent, laterIndex) => laterIndex > index && isEndOfInterval(laterEvent, event),
      );
      return { event, top: eventYs[index] ?? 0, bottom: eventYs[endIndex] ?? bottom };
    });
  drawPartitions(
    sheet,
    findIntervals((event): event is TimelineEventOf<'cut'> => event.kind === 'cut'),
  );
  drawBars(
    sheet,
    findIntervals((event): event is TimelineEventOf<'fact'> => event.kind === 'fact' && event.lasts !== undefined),
  );
  for (const outage of findIntervals(
    (event): event is TimelineEventOf<'crash' | 'pause'> => event.kind === 'crash' || event.kind === 'pause',
  )) {
    drawOutage(sheet, outage);
  }
}

function isEndOfInterval(laterEvent: TimelineEvent, startEvent: TimelineEvent): boolean {
  // A game's role has an `untilMove`, but also ends early when its machine gets another lasting fact.
  const isReplacedByNewRole =
    laterEvent.kind === 'fact' && laterEvent.lasts && 'untilMove' in startEvent && laterEvent.node === startEvent.node;
  if (isReplacedByNewRole) return true;
  if (startEvent.kind === 'fact') {
    return startEvent.untilMove === undefined
      ? laterEvent.kind === 'end' && laterEvent.move === startEvent.move
      : laterEvent.move >= startEvent.untilMove && laterEvent.kind !== 'sending';
  }
  // That leaves cuts, which end when the same link heals, and outages, which end when the machine recovers or crashes.
  if (startEvent.kind === 'note' || laterEvent.kind === 'note' || laterEvent.node !== startEvent.node) return false;
  return startEvent.kind === 'cut'
    ? laterEvent.kind === 'heal' && laterEvent.other === startEvent.other
    : laterEvent.kind === 'recovery' || laterEvent.kind === 'crash';
}

/** Draws a crash or pause as a dashed section of the machine's lane. A crash also starts with a cross. */
function drawOutage(
  { canvas, shapes, xOf }: TimelineSheet,
  { event, top, bottom }: Interval<TimelineEventOf<'crash' | 'pause'>>,
): void {
  const x = xOf(event.node);
  // A paused machine keeps its role, so the gap is narrow enough to leave the edges of the role's bar visible.
  shapes.push({ kind: 'gap', at: [x - 1.5, top], size: [3, bottom - top] });
  canvas.wires.push({
    from: [x, top],
    to: [x, bottom],
    state: 'dashed',
    tone: event.kind === 'crash' ? 'bad' : 'strong',
  });
  if (event.kind === 'crash') canvas.crosses.push({ at: [x, top] });
}

/** Draws role bars and operation boxes. Bars that overlap on one lane are placed side by side. */
function drawBars(
  { shapes, areas, xOf }: TimelineSheet,
  intervals: readonly Interval<TimelineEventOf<'fact'>>[],
): void {
  const barBottomByX = new Map<number, number>();
  for (const { event, top, bottom } of intervals) {
    const { lasts = 'bar', label, node } = event;
    if (lasts === 'box') {
      const { left, right } = areas.get(event) as EventArea;
      shapes.push({
        kind: 'box',
        at: [left, top],
        size: [right - left, bottom - top],
        lines: wrapBoxLabel(label, right - left),
      });
      continue;
    }
    let x = xOf(node);
    while ((barBottomByX.get(x) ?? 0) > top) x += OVERLAPPING_BAR_OFFSET;
    barBottomByX.set(x, bottom);
    // Stop slightly early, so that two consecutive bars don't look like one.
    shapes.push({
      kind: 'bar',
      at: [x - BAR_WIDTHS[lasts] / 2, top],
      size: [BAR_WIDTHS[lasts], Math.max(1, bottom - top - 1.5)],
    });
  }
}

/**
 * Shades each cut link for as long as it's cut. A cut between adjacent lanes fills the gap between them. Doing that for
 * a longer link would make the machines in between look separated, so it gets a narrow strip at each end instead,
 * unless it crosses a gap that's shaded for its whole duration.
 */
function drawPartitions(
  { shapes, xOf, laneSpacing }: TimelineSheet,
  intervals: readonly Interval<TimelineEventOf<'cut'>>[],
): void {
  const cuts = intervals.map(({ event: { node, other }, top, bottom }) => {
    const left = Math.min(xOf(node), xOf(other)) + 5;
    const right = Math.max(xOf(node), xOf(other)) - 5;
    return { left, right, top, bottom, isGap: right - left < laneSpacing };
  });
  for (const { left, right, top, bottom, isGap } of cuts) {
    const shade = (x: number, width: number): number =>
      shapes.push({ kind: 'partition', at: [x, top], size: [width, bottom - top] });
    if (isGap) shade(left, right - left);
    else if (
      !cuts.some((gap) => gap.isGap && gap.left >= left && gap.right <= right && gap.top <= top && gap.bottom >= bottom)
    ) {
      for (const x of [left, right - CUT_STRIP_WIDTH]) shade(x, CUT_STRIP_WIDTH);
    }
  }
}
