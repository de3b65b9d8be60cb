/**
 * What the layouts of all kinds share. Each turns a picture into the parts of a scene, on a canvas whose letters are 11
 * units high. A layout sees all states of its picture, and leaves room for each, so that the parts that stay do not move.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { PictureServer, PictureTone } from '#content/figures/picture.ts';
import type { Scene, SceneNote } from '#content/figures/scene.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { wrapBalanced, canWrapWithoutBreaking, estimateTextWidth } from './text-width.ts';

/** How many pixels a unit has at the usual size of text, which makes the letters 13.2 px high. */
export const UNIT_PX = 1.2;
/** How wide a picture is on a phone of 360 px. */
export const DEFAULT_PICTURE_WIDTH_PX = 320;
/** What a finger needs, in pixels and in units. */
export const MIN_TAP_TARGET_PX = 44;
export const MIN_TAP_TARGET_UNITS = Math.ceil(MIN_TAP_TARGET_PX / UNIT_PX);
export const LINE_HEIGHT = 14;
/** What stays free at the edges of the canvas. */
export const CANVAS_MARGIN = 4;
export const NODE_RADIUS = 15;
/** How far the ring of a target stands from its server. */
export const TARGET_RING_GAP = 4.5;
const CROWN = 16;
const FONT = { size: 11, isBold: true };

export interface PartArea {
  /** Its centre. */
  readonly at: Point;
  readonly size: Point;
  /** A larger area that includes the words beside the part. */
  readonly withLabel?: PartArea;
  /** The note of a node. A tap on it counts as a tap on the node. */
  readonly note?: PartArea;
}

export interface PictureLayoutContext<Kind> {
  /** The first is the picture with which the step opens. */
  readonly states: readonly Kind[];
  readonly width: number;
  /** The ids of the parts that can be tapped, which need more room. */
  readonly targets: readonly string[];
}

type Parts = { readonly [List in 'nodes' | 'wires' | 'notes' | 'bars' | 'crosses']: NonNullable<Scene[List]> };

export interface Sketch extends Parts {
  /** Where each part with an id stands. */
  readonly areas: Map<string | undefined, PartArea>;
}

export type SizedSketch = Sketch & { readonly height: number };

export const createSketch = (): Sketch => ({
  nodes: [],
  wires: [],
  notes: [],
  bars: [],
  crosses: [],
  areas: new Map(),
});

export const estimateLabelWidth = (...lines: readonly string[]): number =>
  maxOrZero(lines.map((line) => estimateTextWidth(line, FONT)));
export const maxOrZero = (values: readonly number[]): number => Math.max(0, ...values);
export const canWrapLabel = (text: string, room: number): boolean => canWrapWithoutBreaking(text, room, FONT);

/** No word is broken. One that is too long for its room sticks out, which the content check then reports. */
export const wrapLabel = (text: string | undefined, room: number): readonly string[] =>
  text ? wrapBalanced(text, Math.max(room, estimateLabelWidth(...text.split(' ')) + 1), FONT) : [];

/** Moves the centre of something that is `size` wide, so that it stays on the canvas. */
export const clampToCanvas = (x: number, size: number, width: number): number =>
  Math.max(size / 2 + 1, Math.min(width - size / 2 - 1, x));

/** Writes lines downwards from `top`. */
export function drawTextLines(
  { notes }: Sketch,
  lines: readonly string[],
  [x, top]: Point,
  tone?: PictureTone,
  align?: SceneNote['align'],
): void {
  for (const [index, text] of lines.entries()) {
    notes.push({ at: [x, top + (index + 0.5) * LINE_HEIGHT], text, tone: tone === 'faint' ? undefined : tone, align });
  }
}

export const getServerHalfSize = ({ label }: PictureServer): Point => getNodeHalfSize({ label, size: 'medium' });
export const getCrownHeight = ({ hasCrown }: PictureServer): number => (hasCrown ? CROWN : 0);

export function drawServer({ nodes, areas }: Sketch, server: PictureServer, at: [number, number]): void {
  const { id, label, state, hasCrown, tone } = server;
  const [across, down] = getServerHalfSize(server);
  nodes.push({ id, at, label, state, hasCrown, tone, size: 'medium' });
  areas.set(id, { at, size: [2 * (across + TARGET_RING_GAP), 2 * (down + TARGET_RING_GAP)] });
}

type Named = { readonly id?: string | undefined };

/** A part without an id cannot be changed, so it is the same object in every state. */
export const isSamePart = (one: Named, other: Named): boolean =>
  one === other || (one.id !== undefined && one.id === other.id);

/** Keeps the parts that stay in the slots that they have at the opening. New parts follow the last of them. */
export function assignPartSlots<Part extends Named>(
  opening: readonly Part[],
  parts: readonly Part[],
): (Part | undefined)[] {
  const slots = opening.map((first) => parts.find((part) => isSamePart(first, part)));
  const added = parts.filter((part) => !slots.includes(part));
  return [...slots.slice(0, slots.findLastIndex(Boolean) + 1), ...added];
}

/** The parts of all states, each once. */
export const listDistinctParts = <Part extends Named>(lists: readonly (readonly Part[])[]): readonly Part[] =>
  lists.flat().filter((part, index, all) => all.findIndex((other) => isSamePart(part, other)) === index);

/** For each slot, the most that any state needs there. */
export const maxPerSlot = (needs: readonly (readonly number[])[]): readonly number[] =>
  Array.from({ length: maxOrZero(needs.map(({ length }) => length)) }, (_, slot) =>
    maxOrZero(needs.map((of) => of[slot] ?? 0)),
  );

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Where the centre of a column is, as a share of the width. Two columns stand further apart than even ones would. */
export function getColumnFraction(index: number, count: number): number {
  const margin = Math.min(0.5 / count, 0.19);
  return count === 1 ? 0.5 : margin + ((1 - 2 * margin) * index) / (count - 1);
}

/** How wide something may be that has its centre at `x`, between its neighbours and the edges. */
export const getAvailableWidth = (x: number, all: readonly number[], width: number): number =>
  Math.min(2 * x, 2 * (width - x), ...all.filter((other) => other !== x).map((other) => Math.abs(other - x))) -
  CANVAS_MARGIN;

export function formatValueWithUnit(value: number, unit: string | undefined): string {
  // This rounds to three decimals. With any options, the browser would build a new formatter for each call.
  // The first use of a locale takes as long as the rest of a step, and small counts need none.
  const number = Number.isInteger(value) && Math.abs(value) < 1000 ? String(value) : value.toLocaleString('en');
  return unit ? `${number} ${unit}` : number;
}
