/**
 * Wraps and positions a timeline's labels. Readers associate a label with the nearest lane, so each label has to stay
 * closest to its own. Lengths are in canvas units.
 */
import type { PixelNote } from '#content/figures/pixel-picture.ts';
import { pillSize } from '#view/figures/pictures/pill-size.ts';
import { wrapLabel, clampToCanvas, estimateLabelWidth, drawTextLines } from '#view/figures/pictures/canvas.ts';
import type { EventBox, TimelineSheet } from './timeline-sheet.ts';

/** A label that has been wrapped and positioned horizontally, but doesn't have a y position yet. */
export interface TimelineLabel extends EventBox {
  /** Draws the label for an event at the vertical position `y`. */
  readonly drawAt: (y: number, tone?: PixelNote['tone']) => void;
}

interface LabelPlacement {
  /** The preferred centre. The label is shifted if it would extend beyond `span`. */
  readonly x: number;
  readonly span: HorizontalSpan;
  /** The width at which the text wraps, if that's narrower than `span`. */
  readonly maxWidth?: number;
  /** Whether the label sits above its event's y position, as on an arrow, rather than being centred on it. */
  readonly isAbove?: boolean;
}

export type HorizontalSpan = readonly [left: number, right: number];

const LINE_HEIGHT = 13;
/** The space to leave between a label and another machine's lane. */
const LANE_CLEARANCE = 8;
/** The space to leave at the edge of the canvas. */
const CANVAS_MARGIN = 2;

/**
 * Returns the range that a label for these adjacent nodes can use. It stops just short of the next lane on each side.
 */
export function getLaneSpan(
  { xOf, laneSpacing, width, gutter }: TimelineSheet,
  ...nodes: readonly number[]
): HorizontalSpan {
  const laneXs = nodes.map(xOf);
  const maxOverhang = laneSpacing - LANE_CLEARANCE;
  return [
    Math.max(gutter + CANVAS_MARGIN, Math.min(...laneXs) - maxOverhang),
    Math.min(width - CANVAS_MARGIN, Math.max(...laneXs) + maxOverhang),
  ];
}

export const getFullSpan = ({ width, gutter }: TimelineSheet): HorizontalSpan => [
  gutter + CANVAS_MARGIN,
  width - CANVAS_MARGIN,
];

/** Wraps the text and positions it as close to `x` as its span allows. */
export function layOutLabel(
  sheet: TimelineSheet,
  text: string,
  { x, span, maxWidth = Infinity, isAbove }: LabelPlacement,
): TimelineLabel {
  const lines = wrapKeepingNumbers(text, Math.min(maxWidth, span[1] - span[0]));
  const width = estimateLabelWidth(...lines);
  const height = lines.length * LINE_HEIGHT + 1;
  const centre = clampCentreToSpan(sheet, span, x, width);
  const up = isAbove ? height + 3 : height / 2;
  return {
    left: centre - width / 2,
    right: centre + width / 2,
    up,
    down: height - up,
    drawAt: (y, tone) => {
      for (const [index, line] of lines.entries()) {
        drawTextLines(sheet.canvas, [line], [centre, y - up + index * LINE_HEIGHT], tone);
      }
    },
  };
}

/**
 * Lays out a one-line label that starts `offset` from the lane of `node`, on the left if `offset` is negative. Returns
 * `undefined` if the label would leave the canvas or be closer to another lane.
 */
export function layOutSideLabel(
  sheet: TimelineSheet,
  text: string,
  node: number,
  offset: number,
): TimelineLabel | undefined {
  const width = estimateLabelWidth(text);
  const side = Math.sign(offset);
  const span = getLaneSpan(sheet, node);
  const start = sheet.xOf(node) + offset;
  const [left, right] = side > 0 ? [start, start + width] : [start - width, start];
  if (left < span[0] || right > span[1] || Math.abs(offset) + width / 2 >= sheet.laneSpacing / 2) return undefined;
  const halfHeight = (LINE_HEIGHT + 1) / 2;
  const drawAt: TimelineLabel['drawAt'] = (y, tone) =>
    drawTextLines(sheet.canvas, [text], [start, y - halfHeight], tone, side > 0 ? 'start' : 'end');
  return { left, right, up: halfHeight, down: halfHeight, drawAt };
}

/** Lays out a fact as a pill. A long fact wraps inside one pill, because two pills would look like two facts. */
export function layOutPill(sheet: TimelineSheet, label: string, node: number, span: HorizontalSpan): TimelineLabel {
  const text = wrapToFitPill(label, Math.min(span[1] - span[0], sheet.width * 0.75));
  const [width, height] = pillSize(text);
  const x = clampCentreToSpan(sheet, span, sheet.xOf(node), width);
  return {
    left: x - width / 2,
    right: x + width / 2,
    up: height / 2 + 1.5,
    down: height / 2 + 1.5,
    drawAt: (y, tone) => sheet.canvas.notes.push({ at: [x, y], text, tone, isPill: true }),
  };
}

/**
 * Inserts line breaks until the pill fits in `maxWidth`, if it can. A pill's width can't be derived from the wrap
 * width, so this tries narrower and narrower ones.
 */
function wrapToFitPill(label: string, maxWidth: number): string {
  let text = label;
  for (let wrapWidth = maxWidth; wrapWidth > 0 && pillSize(text)[0] > maxWidth; wrapWidth -= 6) {
    text = wrapKeepingNumbers(label, wrapWidth).join('\n');
  }
  return text;
}

/** Wraps text, keeping a number with its noun (as in "token 2") if they fit on one line together. */
function wrapKeepingNumbers(text: string, maxWidth: number): readonly string[] {
  const protectedText = text.replaceAll(/\S+(?: \d\S*)+/g, (phrase) =>
    estimateLabelWidth(phrase) < maxWidth - 1 ? phrase.replaceAll(' ', '\u00A0') : phrase,
  );
  return wrapLabel(protectedText, maxWidth).map((line) => line.replaceAll('\u00A0', ' '));
}

/**
 * Returns the centre nearest to `x` that keeps a label inside the span. A label that's wider than the span overflows on
 * both sides, as far as the canvas allows.
 */
function clampCentreToSpan(
  { width }: TimelineSheet,
  [left, right]: HorizontalSpan,
  x: number,
  labelWidth: number,
): number {
  const halfWidth = Math.min(labelWidth, right - left) / 2;
  return clampToCanvas(Math.max(left + halfWidth, Math.min(right - halfWidth, x)), labelWidth, width);
}
