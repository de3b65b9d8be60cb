/** Wraps and places the words of a timeline. A reader gives words to the nearest lane, so they must stay with their own. */
import type { SceneNote } from '#content/figures/scene.ts';
import { pillSize } from '#view/figures/pictures/pill-size.ts';
import { wrapLabel, clampToCanvas, estimateLabelWidth, drawTextLines } from '#view/figures/pictures/sketch.ts';
import type { EventBox, TimelineSheet } from './timeline-sheet.ts';

export interface TimelineLabel extends EventBox {
  readonly writeAt: (y: number, tone?: SceneNote['tone']) => void;
}

interface LabelPlace {
  /** The centre of the words, unless they would leave their span. */
  readonly x: number;
  readonly span: HorizontalSpan;
  /** The width at which the words wrap, if that is less than their span. */
  readonly room?: number;
  /** Whether they stand on a line. */
  readonly isAbove?: boolean;
}

export type HorizontalSpan = readonly [left: number, right: number];

const LINE = 13;
/** The space that stays free beside another machine's lane, and at the edge of the canvas. */
const CLEARANCE = 8;
const MARGIN = 2;

/** Where the words of these neighbouring nodes may stand, which is anywhere short of the next lane on either side. */
export function getLaneSpan({ xOf, pitch, width, gutter }: TimelineSheet, ...nodes: readonly number[]): HorizontalSpan {
  const lanes = nodes.map(xOf);
  const reach = pitch - CLEARANCE;
  return [Math.max(gutter + MARGIN, Math.min(...lanes) - reach), Math.min(width - MARGIN, Math.max(...lanes) + reach)];
}

export const getFullSpan = ({ width, gutter }: TimelineSheet): HorizontalSpan => [gutter + MARGIN, width - MARGIN];

export function layOutLabel(
  sheet: TimelineSheet,
  text: string,
  { x, span, room = Infinity, isAbove }: LabelPlace,
): TimelineLabel {
  const lines = wrapped(text, Math.min(room, span[1] - span[0]));
  const across = estimateLabelWidth(...lines);
  const high = lines.length * LINE + 1;
  const centre = centreIn(sheet, span, x, across);
  const up = isAbove ? high + 3 : high / 2;
  return {
    left: centre - across / 2,
    right: centre + across / 2,
    up,
    down: high - up,
    writeAt: (y, tone) => {
      for (const [index, line] of lines.entries())
        drawTextLines(sheet.sketch, [line], [centre, y - up + index * LINE], tone);
    },
  };
}

/**
 * One line that begins `offset` away from the lane of `node`, to the left if that is negative. Returns `undefined` if the
 * words would then leave the canvas or stand nearer to another lane.
 */
export function layOutSideLabel(
  sheet: TimelineSheet,
  text: string,
  node: number,
  offset: number,
): TimelineLabel | undefined {
  const across = estimateLabelWidth(text);
  const side = Math.sign(offset);
  const span = getLaneSpan(sheet, node);
  const start = sheet.xOf(node) + offset;
  const [left, right] = side > 0 ? [start, start + across] : [start - across, start];
  if (left < span[0] || right > span[1] || Math.abs(offset) + across / 2 >= sheet.pitch / 2) return undefined;
  const half = (LINE + 1) / 2;
  const writeAt: TimelineLabel['writeAt'] = (y, tone) =>
    drawTextLines(sheet.sketch, [text], [start, y - half], tone, side > 0 ? 'start' : 'end');
  return { left, right, up: half, down: half, writeAt };
}

/** A long fact wraps inside one pill, because two pills would read as two facts. */
export function layOutPill(sheet: TimelineSheet, label: string, node: number, span: HorizontalSpan): TimelineLabel {
  const text = pillText(label, Math.min(span[1] - span[0], sheet.width * 0.75));
  const [across, high] = pillSize(text);
  const x = centreIn(sheet, span, sheet.xOf(node), across);
  return {
    left: x - across / 2,
    right: x + across / 2,
    up: high / 2 + 1.5,
    down: high / 2 + 1.5,
    writeAt: (y, tone) => sheet.sketch.notes.push({ at: [x, y], text, tone, isPill: true }),
  };
}

/** A pill is wider than its words by an amount that depends on the letters, so this narrows them until the pill fits. */
function pillText(label: string, room: number): string {
  let text = label;
  for (let across = room; across > 0 && pillSize(text)[0] > room; across -= 6) text = wrapped(label, across).join('\n');
  return text;
}

/** A number stays with its noun, as in "token 2", if the two fit on a line. */
function wrapped(text: string, room: number): readonly string[] {
  const joined = text.replaceAll(/\S+(?: \d\S*)+/g, (words) =>
    estimateLabelWidth(words) < room - 1 ? words.replaceAll(' ', '\u00A0') : words,
  );
  return wrapLabel(joined, room).map((line) => line.replaceAll('\u00A0', ' '));
}

/** A single word that is wider than the span sticks out on both sides, as far as the canvas allows. */
function centreIn({ width }: TimelineSheet, [left, right]: HorizontalSpan, x: number, across: number): number {
  const half = Math.min(across, right - left) / 2;
  return clampToCanvas(Math.max(left + half, Math.min(right - half, x)), across, width);
}
