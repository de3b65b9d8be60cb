/**
 * Helpers shared by all the picture layouts. Each layout draws a structured picture's shapes on a canvas with a font
 * size of 11 units. Lengths are in these units, unless a name says that they're in pixels.
 *
 * A *part* is an element of a picture, such as a node, row or bar, and a *target* is a part that can be tapped. A
 * *state* is the picture as it first appears, or after a change. A layout gets every state and leaves room for all of
 * them, so parts don't move when the state changes. A *slot* is the position in a list that a part keeps in every
 * state.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureServer, PictureTone } from '#content/figures/picture.ts';
import type { PixelPicture, PixelNote } from '#content/figures/pixel-picture.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { wrapBalanced, canWrapWithoutBreaking, estimateTextWidth } from './text-width.ts';

/** Pixels per canvas unit at the default text size, which gives a font size of 13.2 px. */
export const UNIT_PX = 1.2;
/** A picture's width on a phone that's 360 px wide. */
export const DEFAULT_PICTURE_WIDTH_PX = 320;
/** The minimum size of a tap target, in pixels and in canvas units. */
export const MIN_TAP_TARGET_PX = 44;
export const MIN_TAP_TARGET_UNITS = Math.ceil(MIN_TAP_TARGET_PX / UNIT_PX);
export const LINE_HEIGHT = 14;
/** The empty space at the edges of the canvas. */
export const CANVAS_MARGIN = 4;
export const NODE_RADIUS = 15;
/** The gap between a tappable server and the ring around it. */
export const TARGET_RING_GAP = 4.5;
const CROWN_HEIGHT = 16;
const FONT = { size: 11, isBold: true };

export interface PartArea {
  /** The centre of the area. */
  readonly at: Point;
  readonly size: Point;
  /** A larger area that includes the part's label. */
  readonly withLabel?: PartArea;
  /** The area of a node's note. Tapping the note counts as tapping the node. */
  readonly note?: PartArea;
}

export interface PictureLayoutContext<Kind> {
  /** Every state of the picture, starting with the one shown when the step opens. */
  readonly states: readonly Kind[];
  readonly width: number;
  /** The IDs of the tappable parts, which need more space. */
  readonly targets: readonly string[];
}

type CanvasParts = {
  readonly [List in 'nodes' | 'wires' | 'notes' | 'bars' | 'crosses']: NonNullable<PixelPicture[List]>;
};

export interface PictureCanvas extends CanvasParts {
  /** The area that a target on each part would cover, by part ID. */
  readonly areas: Map<string | undefined, PartArea>;
}

export type SizedCanvas = PictureCanvas & { readonly height: number };

export const createCanvas = (): PictureCanvas => ({
  nodes: [],
  wires: [],
  notes: [],
  bars: [],
  crosses: [],
  areas: new Map(),
});

/** Returns the width of the widest line. */
export const estimateLabelWidth = (...lines: readonly string[]): number =>
  maxOrZero(lines.map((line) => estimateTextWidth(line, FONT)));
export const maxOrZero = (values: readonly number[]): number => Math.max(0, ...values);
export const canWrapLabel = (text: string, maxWidth: number): boolean => canWrapWithoutBreaking(text, maxWidth, FONT);

/** Wraps a label without breaking words. A word wider than `maxWidth` overflows, which the content check reports. */
export const wrapLabel = (text: string | undefined, maxWidth: number): readonly string[] =>
  text ? wrapBalanced(text, Math.max(maxWidth, estimateLabelWidth(...text.split(' ')) + 1), FONT) : [];

/** Clamps an element's centre `x`, so that the whole element stays on the canvas. */
export const clampToCanvas = (x: number, elementWidth: number, canvasWidth: number): number =>
  Math.max(elementWidth / 2 + 1, Math.min(canvasWidth - elementWidth / 2 - 1, x));

/** Draws lines of text downwards from `top`. They're centred on `x` unless `align` is set. */
export function drawTextLines(
  { notes }: PictureCanvas,
  lines: readonly string[],
  [x, top]: Point,
  tone?: PictureTone,
  align?: PixelNote['align'],
): void {
  for (const [index, text] of lines.entries()) {
    notes.push({ at: [x, top + (index + 0.5) * LINE_HEIGHT], text, tone: tone === 'faint' ? undefined : tone, align });
  }
}

export const getServerHalfSize = ({ label }: PictureServer): Point => getNodeHalfSize({ label, size: 'medium' });
export const getCrownHeight = ({ hasCrown }: PictureServer): number => (hasCrown ? CROWN_HEIGHT : 0);

export function drawServer({ nodes, areas }: PictureCanvas, server: PictureServer, at: [number, number]): void {
  const { id, label, state, hasCrown, tone } = server;
  const [halfWidth, halfHeight] = getServerHalfSize(server);
  nodes.push({ id, at, label, state, hasCrown, tone, size: 'medium' });
  areas.set(id, { at, size: [2 * (halfWidth + TARGET_RING_GAP), 2 * (halfHeight + TARGET_RING_GAP)] });
}

type PartWithOptionalId = { readonly id?: string | undefined };

/** A part without an ID can't be changed, so it's the same object in every state. */
export const isSamePart = (a: PartWithOptionalId, b: PartWithOptionalId): boolean =>
  a === b || (a.id !== undefined && a.id === b.id);

/**
 * Assigns parts to slots, so that each part keeps its position from the initial state. A removed part leaves an empty
 * slot, and new parts go after the last occupied one.
 */
export function assignPartSlots<Part extends PartWithOptionalId>(
  initialParts: readonly Part[],
  parts: readonly Part[],
): (Part | undefined)[] {
  const slots = initialParts.map((initialPart) => parts.find((part) => isSamePart(initialPart, part)));
  const addedParts = parts.filter((part) => !slots.includes(part));
  return [...slots.slice(0, slots.findLastIndex(Boolean) + 1), ...addedParts];
}

/** Lists the parts of all states, without duplicates. */
export const listDistinctParts = <Part extends PartWithOptionalId>(
  lists: readonly (readonly Part[])[],
): readonly Part[] =>
  lists
    .flat()
    .filter((part, index, allParts) => allParts.findIndex((candidate) => isSamePart(part, candidate)) === index);

/** Returns the largest value that any state has in each slot. */
export const maxPerSlot = (valuesByState: readonly (readonly number[])[]): readonly number[] =>
  Array.from({ length: maxOrZero(valuesByState.map(({ length }) => length)) }, (_, slot) =>
    maxOrZero(valuesByState.map((values) => values[slot] ?? 0)),
  );

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/**
 * Returns a column's centre as a fraction of the width. The columns are evenly spaced, except that a pair is placed
 * further apart.
 */
export function getColumnFraction(index: number, count: number): number {
  const margin = Math.min(0.5 / count, 0.19);
  return count === 1 ? 0.5 : margin + ((1 - 2 * margin) * index) / (count - 1);
}

/** Returns the maximum width of an element centred at `x`, given its neighbours and the edges of the canvas. */
export const getAvailableWidth = (x: number, columnXs: readonly number[], canvasWidth: number): number =>
  Math.min(
    2 * x,
    2 * (canvasWidth - x),
    ...columnXs.filter((columnX) => columnX !== x).map((columnX) => Math.abs(columnX - x)),
  ) - CANVAS_MARGIN;

export function formatValueWithUnit(value: number, unit: string | undefined): string {
  // `toLocaleString` rounds to three decimal places. It gets no options, because the browser would then build a new
  // formatter on every call. Small integers skip it, because the first use of a locale takes as long as rendering the
  // rest of a step.
  const numberText = Number.isInteger(value) && Math.abs(value) < 1000 ? String(value) : value.toLocaleString('en');
  return unit ? `${numberText} ${unit}` : numberText;
}
