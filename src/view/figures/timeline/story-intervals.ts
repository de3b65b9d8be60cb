/** Draws whatever lasts, from the event that begins it to the one that ends it: roles, operations, outages and partitions. */
import { wrapBoxLabel } from './story-facts.ts';
import type { EventArea, TimelineSheet } from './timeline-sheet.ts';
import type { StoryEventOf, StoryEvent } from './story.ts';

interface Stretch<Event = StoryEvent> {
  readonly event: Event;
  readonly top: number;
  readonly bottom: number;
}

const BAR_WIDTHS = { bar: 7, line: 4 };
const NESTED = 8.5;
const STRIP = 9;

/** What hasn't ended reaches down to `bottom`. */
export function drawIntervals(
  sheet: TimelineSheet,
  events: readonly StoryEvent[],
  heights: readonly number[],
  bottom: number,
): void {
  const stretchesOf = <Event extends StoryEvent>(
    isWanted: (event: StoryEvent) => event is Event,
  ): readonly Stretch<Event>[] =>
    events.flatMap((event, index) => {
      if (!isWanted(event)) return [];
      const end = events.findIndex((later, place) => place > index && ends(later, event));
      return { event, top: heights[index] ?? 0, bottom: heights[end] ?? bottom };
    });
  drawPartitions(
    sheet,
    stretchesOf((event): event is StoryEventOf<'cut'> => event.kind === 'cut'),
  );
  drawBars(
    sheet,
    stretchesOf((event): event is StoryEventOf<'fact'> => event.kind === 'fact' && event.lasts !== undefined),
  );
  for (const outage of stretchesOf(
    (event): event is StoryEventOf<'crash' | 'pause'> => event.kind === 'crash' || event.kind === 'pause',
  )) {
    drawOutage(sheet, outage);
  }
}

function ends(later: StoryEvent, event: StoryEvent): boolean {
  const isRestated = later.kind === 'fact' && later.lasts && 'untilMove' in event && later.node === event.node;
  if (isRestated) return true;
  if (event.kind === 'fact') {
    return event.untilMove === undefined
      ? later.kind === 'end' && later.move === event.move
      : later.move >= event.untilMove && later.kind !== 'sending';
  }
  if (event.kind === 'note' || later.kind === 'note' || later.node !== event.node) return false;
  return event.kind === 'cut'
    ? later.kind === 'heal' && later.other === event.other
    : later.kind === 'recovery' || later.kind === 'crash';
}

function drawOutage(
  { sketch, shapes, xOf }: TimelineSheet,
  { event, top, bottom }: Stretch<StoryEventOf<'crash' | 'pause'>>,
): void {
  const x = xOf(event.node);
  // A paused machine keeps its role, so the edges of its bar stay visible.
  shapes.push({ kind: 'gap', at: [x - 1.5, top], size: [3, bottom - top] });
  sketch.wires.push({
    from: [x, top],
    to: [x, bottom],
    state: 'dashed',
    tone: event.kind === 'crash' ? 'bad' : 'strong',
  });
  if (event.kind === 'crash') sketch.crosses.push({ at: [x, top] });
}

/** Bars that overlap on one lane stand side by side. */
function drawBars({ shapes, areas, xOf }: TimelineSheet, stretches: readonly Stretch<StoryEventOf<'fact'>>[]): void {
  const takenUntil = new Map<number, number>();
  for (const { event, top, bottom } of stretches) {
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
    while ((takenUntil.get(x) ?? 0) > top) x += NESTED;
    takenUntil.set(x, bottom);
    // It stops a little early, so that two bars in a row don't look like one.
    shapes.push({
      kind: 'bar',
      at: [x - BAR_WIDTHS[lasts] / 2, top],
      size: [BAR_WIDTHS[lasts], Math.max(1, bottom - top - 1.5)],
    });
  }
}

/**
 * Shades only the gaps between neighbours, so that two machines on the same side never look separated. Any other cut gets
 * a strip beside each of its ends, unless it crosses a shaded gap anyway.
 */
function drawPartitions(
  { shapes, xOf, pitch }: TimelineSheet,
  stretches: readonly Stretch<StoryEventOf<'cut'>>[],
): void {
  const cuts = stretches.map(({ event: { node, other }, top, bottom }) => {
    const left = Math.min(xOf(node), xOf(other)) + 5;
    const right = Math.max(xOf(node), xOf(other)) - 5;
    return { left, right, top, bottom, isGap: right - left < pitch };
  });
  for (const { left, right, top, bottom, isGap } of cuts) {
    const shade = (x: number, width: number): number =>
      shapes.push({ kind: 'partition', at: [x, top], size: [width, bottom - top] });
    if (isGap) shade(left, right - left);
    else if (
      !cuts.some((gap) => gap.isGap && gap.left >= left && gap.right <= right && gap.top <= top && gap.bottom >= bottom)
    ) {
      for (const x of [left, right - STRIP]) shade(x, STRIP);
    }
  }
}
