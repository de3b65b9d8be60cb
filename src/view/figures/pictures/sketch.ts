/**
 * What the layouts of all kinds share. Each turns a picture into the parts of a scene, on a canvas whose letters are 11
 * units high. A layout sees all states of its picture, and leaves room for each, so that the parts that stay do not move.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { Server, Tone } from '#content/figures/picture.ts';
import type { Scene, SceneNote } from '#content/figures/scene.ts';
import { nodeBox } from '#view/ui/drawing/geometry.ts';
import { balanced, isWhole, textWidth } from './text-width.ts';

/** How many pixels a unit has at the usual size of text, which makes the letters 13.2 px high. */
export const UNIT_PX = 1.2;
/** How wide a picture is on a phone of 360 px. */
export const USUAL_PX = 320;
/** What a finger needs, in pixels and in units. */
export const LEAST_TARGET_PX = 44;
export const REACH = Math.ceil(LEAST_TARGET_PX / UNIT_PX);
export const LINE = 14;
/** What stays free at the edges of the canvas. */
export const EDGE = 4;
export const NODE_RADIUS = 15;
/** How far the ring of a target stands from its server. */
export const RING = 4.5;
const CROWN = 16;
const FONT = { size: 11, isBold: true };

export interface Area {
  /** Its centre. */
  readonly at: Point;
  readonly size: Point;
  /** A larger area that includes the words beside the part. */
  readonly withWords?: Area;
  /** The note of a node. A tap on it counts as a tap on the node. */
  readonly note?: Area;
}

export interface Setting<Kind> {
  /** The first is the picture with which the step opens. */
  readonly states: readonly Kind[];
  readonly width: number;
  /** The ids of the parts that can be tapped, which need more room. */
  readonly targets: readonly string[];
}

type Parts = { readonly [List in 'nodes' | 'wires' | 'notes' | 'bars' | 'crosses']: NonNullable<Scene[List]> };

export interface Sketch extends Parts {
  /** Where each part with an id stands. */
  readonly areas: Map<string | undefined, Area>;
}

export type Drawn = Sketch & { readonly height: number };

export const emptySketch = (): Sketch => ({ nodes: [], wires: [], notes: [], bars: [], crosses: [], areas: new Map() });

export const widthOf = (...lines: readonly string[]): number => most(lines.map((line) => textWidth(line, FONT)));
export const most = (values: readonly number[]): number => Math.max(0, ...values);
export const fitsIn = (text: string, room: number): boolean => isWhole(text, room, FONT);

/** No word is broken. One that is too long for its room sticks out, which the content check then reports. */
export const linesOf = (text: string | undefined, room: number): readonly string[] =>
  text ? balanced(text, Math.max(room, widthOf(...text.split(' ')) + 1), FONT) : [];

/** Moves the centre of something that is `size` wide, so that it stays on the canvas. */
export const onCanvas = (x: number, size: number, width: number): number =>
  Math.max(size / 2 + 1, Math.min(width - size / 2 - 1, x));

/** Writes lines downwards from `top`. */
export function write(
  { notes }: Sketch,
  lines: readonly string[],
  [x, top]: Point,
  tone?: Tone,
  align?: SceneNote['align'],
): void {
  for (const [index, text] of lines.entries()) {
    notes.push({ at: [x, top + (index + 0.5) * LINE], text, tone: tone === 'faint' ? undefined : tone, align });
  }
}

export const halfOfServer = ({ label }: Server): Point => nodeBox({ label, size: 'medium' });
export const crownOf = ({ hasCrown }: Server): number => (hasCrown ? CROWN : 0);

export function drawServer({ nodes, areas }: Sketch, server: Server, at: [number, number]): void {
  const { id, label, state, hasCrown, tone } = server;
  const [across, down] = halfOfServer(server);
  nodes.push({ id, at, label, state, hasCrown, tone, size: 'medium' });
  areas.set(id, { at, size: [2 * (across + RING), 2 * (down + RING)] });
}

type Named = { readonly id?: string | undefined };

/** A part without an id cannot be changed, so it is the same object in every state. */
export const isSame = (one: Named, other: Named): boolean =>
  one === other || (one.id !== undefined && one.id === other.id);

/** Keeps the parts that stay in the slots that they have at the opening. New parts follow the last of them. */
export function inSlots<Part extends Named>(opening: readonly Part[], parts: readonly Part[]): (Part | undefined)[] {
  const slots = opening.map((first) => parts.find((part) => isSame(first, part)));
  const added = parts.filter((part) => !slots.includes(part));
  return [...slots.slice(0, slots.findLastIndex(Boolean) + 1), ...added];
}

/** The parts of all states, each once. */
export const everyPart = <Part extends Named>(lists: readonly (readonly Part[])[]): readonly Part[] =>
  lists.flat().filter((part, index, all) => all.findIndex((other) => isSame(part, other)) === index);

/** For each slot, the most that any state needs there. */
export const mostOfEach = (needs: readonly (readonly number[])[]): readonly number[] =>
  Array.from({ length: most(needs.map(({ length }) => length)) }, (_, slot) => most(needs.map((of) => of[slot] ?? 0)));

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Where the centre of a column is, as a share of the width. Two columns stand further apart than even ones would. */
export function shareOf(index: number, count: number): number {
  const margin = Math.min(0.5 / count, 0.19);
  return count === 1 ? 0.5 : margin + ((1 - 2 * margin) * index) / (count - 1);
}

/** How wide something may be that has its centre at `x`, between its neighbours and the edges. */
export const roomAt = (x: number, all: readonly number[], width: number): number =>
  Math.min(2 * x, 2 * (width - x), ...all.filter((other) => other !== x).map((other) => Math.abs(other - x))) - EDGE;

export function amountWords(value: number, unit: string | undefined): string {
  // This rounds to three decimals. With any options, the browser would build a new formatter for each call.
  // The first use of a locale takes as long as the rest of a step, and small counts need none.
  const number = Number.isInteger(value) && Math.abs(value) < 1000 ? String(value) : value.toLocaleString('en');
  return unit ? `${number} ${unit}` : number;
}
