/** The canvas of a timeline while it is filled from the top. */
import type { Point } from '#content/figures/drawing.ts';
import type { SceneNote } from '#content/figures/scene.ts';
import { createSketch, maxOrZero, type Sketch } from '#view/figures/pictures/sketch.ts';
import type { StoryEvent } from './story.ts';

/** The room that a part needs: where it begins and ends, and how far it reaches above and below its event. */
export interface EventBox {
  readonly left: number;
  readonly right: number;
  readonly up: number;
  readonly down: number;
}

export interface EventArea extends EventBox {
  readonly y: number;
}

/** A rectangle that pictures don't have. A `gap` hides a part of a lane, and a `rule` belongs to the time axis. */
export interface TimelineShape {
  readonly kind: 'partition' | 'rule' | 'bar' | 'gap' | 'box' | 'committed' | 'pill' | 'highlight';
  /** Its top left corner. */
  readonly at: Point;
  readonly size: Point;
  readonly lines?: readonly string[];
  readonly tone?: SceneNote['tone'];
}

export interface TimelineSheet {
  readonly sketch: Sketch;
  readonly shapes: TimelineShape[];
  readonly envelopes: Point[];
  /** Where each event has been drawn. */
  readonly areas: Map<StoryEvent, EventArea>;
  /** The room for a time axis, to the left of the lanes. */
  readonly gutter: number;
  readonly width: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly xOf: (node: number) => number;
  /** Returns the height of the next event, which lies at least `step` below the last one and covers nothing. */
  readonly place: (boxes: readonly EventBox[], step?: number) => number;
  /** Keeps all later boxes below the last event. */
  readonly close: () => void;
  readonly bottom: () => number;
}

/** Enough to see which of two events came first, even across the whole canvas. */
const STEP = 12;
const TOP = 6;

/** `spacing` is added between events, where height is less scarce than on a board. */
export function createTimelineSheet(
  lanes: readonly number[],
  width: number,
  { gutter = 0, spacing = 0 } = {},
): TimelineSheet {
  const pitch = (width - gutter) / lanes.length;
  const taken = [{ left: 0, right: width, bottom: TOP }];
  let y = 0;
  const freeAt = ({ left, right, up }: EventBox): number =>
    up +
    maxOrZero(taken.filter((other) => other.left < right + 3 && left - 3 < other.right).map(({ bottom }) => bottom));
  return {
    sketch: createSketch(),
    shapes: [],
    envelopes: [],
    areas: new Map(),
    gutter,
    width,
    pitch,
    xOf: (node) => gutter + (lanes.indexOf(node) + 0.5) * pitch,
    place: (boxes, step = STEP) => {
      y = Math.max(y + (step && step + spacing), ...boxes.map((box) => freeAt(box) + spacing));
      taken.push(...boxes.map(({ left, right, down }) => ({ left, right, bottom: y + down })));
      return y;
    },
    close: () => taken.push({ left: 0, right: width, bottom: y }),
    bottom: () => maxOrZero(taken.map(({ bottom }) => bottom)),
  };
}

export function placeEvent(sheet: TimelineSheet, event: StoryEvent, boxes: readonly EventBox[], step?: number): number {
  const y = sheet.place(boxes, step);
  recordEventArea(sheet, event, y, boxes);
  return y;
}

export function recordEventArea(
  { areas }: TimelineSheet,
  event: StoryEvent,
  y: number,
  boxes: readonly EventBox[],
): void {
  const furthest = (side: keyof EventBox): number => maxOrZero(boxes.map((box) => box[side]));
  const left = Math.min(...boxes.map((box) => box.left));
  areas.set(event, { y, left, right: furthest('right'), up: furthest('up'), down: furthest('down') });
}

export const createBoxBetween = (one: number, other: number, half: number): EventBox => ({
  left: Math.min(one, other),
  right: Math.max(one, other),
  up: half,
  down: half,
});
