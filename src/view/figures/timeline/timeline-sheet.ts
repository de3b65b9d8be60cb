/**
 * A `TimelineSheet` collects a timeline's shapes and tracks the free space while it's filled from top to bottom.
 * Lengths are in canvas units.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { PixelNote } from '#content/figures/pixel-picture.ts';
import { createCanvas, maxOrZero, type PictureCanvas } from '#view/figures/pictures/canvas.ts';
import type { TimelineEvent } from './events.ts';

/** The space that a shape needs: its left and right edges, and how far it extends above and below its event. */
export interface EventBox {
  readonly left: number;
  readonly right: number;
  readonly up: number;
  readonly down: number;
}

/** An `EventBox` whose event has been placed at `y`. */
export interface EventArea extends EventBox {
  readonly y: number;
}

/**
 * A rectangle that only timelines have. A `gap` hides part of a lane, a `rule` is a time axis gridline, `committed` is
 * a committed log cell, and `highlight` shades the last move.
 */
export interface TimelineShape {
  readonly kind: 'partition' | 'rule' | 'bar' | 'gap' | 'box' | 'committed' | 'pill' | 'highlight';
  /** The top left corner. */
  readonly at: Point;
  readonly size: Point;
  /** The lines of text inside the rectangle. */
  readonly lines?: readonly string[];
  readonly tone?: PixelNote['tone'];
}

export interface TimelineSheet {
  /** The wires, labels and other shapes that timelines share with ordinary diagrams. */
  readonly canvas: PictureCanvas;
  readonly shapes: TimelineShape[];
  readonly envelopes: Point[];
  /** Where each event has been drawn. */
  readonly areas: Map<TimelineEvent, EventArea>;
  /** The width reserved for the time axis, to the left of the lanes. */
  readonly gutter: number;
  readonly width: number;
  readonly laneSpacing: number;
  /** Returns the x position of a node's lane. */
  readonly xOf: (node: number) => number;
  /**
   * Reserves space for the next event and returns its y position, which is at least `minStep` below the previous event
   * and low enough that the boxes overlap nothing.
   */
  readonly place: (boxes: readonly EventBox[], minStep?: number) => number;
  /** Forces all later boxes to be entirely below the last event's y position. */
  readonly keepLaterEventsBelow: () => void;
  /** Returns the y position of the lowest edge so far. */
  readonly bottom: () => number;
}

/** The default vertical distance between events. It's enough to show which came first, even across the whole canvas. */
const DEFAULT_MIN_STEP = 12;
const TOP_MARGIN = 6;

/** `spacing` adds extra space between events, for layouts where height is less scarce than on a board. */
export function createTimelineSheet(
  lanes: readonly number[],
  width: number,
  { gutter = 0, spacing = 0 } = {},
): TimelineSheet {
  const laneSpacing = (width - gutter) / lanes.length;
  const occupiedAreas = [{ left: 0, right: width, bottom: TOP_MARGIN }];
  let y = 0;
  // Returns the highest y position at which the box is below everything within 3 units of it horizontally.
  const findFirstFreeY = ({ left, right, up }: EventBox): number =>
    up +
    maxOrZero(
      occupiedAreas.filter((area) => area.left < right + 3 && left - 3 < area.right).map(({ bottom }) => bottom),
    );
  return {
    canvas: createCanvas(),
    shapes: [],
    envelopes: [],
    areas: new Map(),
    gutter,
    width,
    laneSpacing,
    xOf: (node) => gutter + (lanes.indexOf(node) + 0.5) * laneSpacing,
    place: (boxes, minStep = DEFAULT_MIN_STEP) => {
      // A `minStep` of 0 stays 0, so that the event can have the same y position as the previous one.
      y = Math.max(y + (minStep && minStep + spacing), ...boxes.map((box) => findFirstFreeY(box) + spacing));
      occupiedAreas.push(...boxes.map(({ left, right, down }) => ({ left, right, bottom: y + down })));
      return y;
    },
    keepLaterEventsBelow: () => occupiedAreas.push({ left: 0, right: width, bottom: y }),
    bottom: () => maxOrZero(occupiedAreas.map(({ bottom }) => bottom)),
  };
}

/** Reserves space for the event's boxes, records its area, and returns its y position. */
export function placeEvent(
  sheet: TimelineSheet,
  event: TimelineEvent,
  boxes: readonly EventBox[],
  minStep?: number,
): number {
  const y = sheet.place(boxes, minStep);
  recordEventArea(sheet, event, y, boxes);
  return y;
}

/** Records the bounding box of the event's boxes, without reserving any space. */
export function recordEventArea(
  { areas }: TimelineSheet,
  event: TimelineEvent,
  y: number,
  boxes: readonly EventBox[],
): void {
  const maxExtent = (side: keyof EventBox): number => maxOrZero(boxes.map((box) => box[side]));
  const left = Math.min(...boxes.map((box) => box.left));
  areas.set(event, { y, left, right: maxExtent('right'), up: maxExtent('up'), down: maxExtent('down') });
}

export const createBoxBetween = (x1: number, x2: number, halfHeight: number): EventBox => ({
  left: Math.min(x1, x2),
  right: Math.max(x1, x2),
  up: halfHeight,
  down: halfHeight,
});
