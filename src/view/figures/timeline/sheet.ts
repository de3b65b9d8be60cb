/** The canvas of a timeline while it is filled from the top. */
import { emptySketch, most, type Sketch } from '#figures/pictures/sketch.ts';

/** The room that a part needs: where it begins and ends, and how far it reaches above and below its event. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly up: number;
  readonly down: number;
}

export interface Sheet {
  readonly sketch: Sketch;
  readonly width: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly xOf: (node: number) => number;
  /** Returns the height of the next event, which lies at least `step` below the last one and covers nothing. */
  readonly place: (boxes: readonly Box[], step?: number) => number;
  readonly bottom: () => number;
}

/** Enough to see which of two events came first, even across the whole canvas. */
const STEP = 12;
const TOP = 6;

export function emptySheet(lanes: readonly number[], width: number): Sheet {
  const pitch = width / lanes.length;
  const taken = [{ left: 0, right: width, bottom: TOP }];
  let y = 0;
  const freeAt = ({ left, right, up }: Box): number =>
    up + most(taken.filter((other) => other.left < right + 3 && left - 3 < other.right).map(({ bottom }) => bottom));
  return {
    sketch: emptySketch(),
    width,
    pitch,
    xOf: (node) => (lanes.indexOf(node) + 0.5) * pitch,
    place: (boxes, step = STEP) => {
      y = Math.max(y + step, ...boxes.map(freeAt));
      taken.push(...boxes.map(({ left, right, down }) => ({ left, right, bottom: y + down })));
      return y;
    },
    bottom: () => most(taken.map(({ bottom }) => bottom)),
  };
}

export const boxBetween = (one: number, other: number, half: number): Box => ({
  left: Math.min(one, other),
  right: Math.max(one, other),
  up: half,
  down: half,
});
