/** Turns a picture into a scene. It needs only a width and never asks a browser, so the content check sees what learners see. */
import { hasKind } from '#content/figures/picture-changes.ts';
import type { PictureOf, StepPicture } from '#content/figures/picture.ts';
import type { Scene } from '#content/figures/scene.ts';
import type { Target } from '#content/lessons/step.ts';
import { nodeBox, pillWidth } from '#view/ui/drawing/geometry.ts';
import { layOutBars } from './bars.ts';
import { layOutChart } from './chart.ts';
import { type Collision, collisionsIn, overlapsAmong } from './collisions.ts';
import { layOutNetwork } from './network.ts';
import { layOutSequence } from './sequence.ts';
import { type Area, type Drawn, LEAST_TARGET_PX, REACH, type Setting, UNIT_PX, USUAL_PX } from './sketch.ts';
import { layOutTimeline } from './timeline.ts';

/** How wide a picture is on a phone of 320 px. */
export const NARROW_PX = 280;
/** The content check lets the card figures of earlier releases pass, which were made for this width. */
const WIDEST_PX = 360;
const PIXEL_CANVAS = { width: 320, height: 150 };

export type Table = PictureOf<'table' | 'logs'>;
export type Drawable = Exclude<StepPicture, Table>;

export const isTable = (picture: StepPicture): picture is Table => picture.kind === 'table' || picture.kind === 'logs';

export interface Canvas {
  readonly scene: Scene;
  readonly width: number;
  readonly height: number;
  /** What a finger needs, in the units of this canvas. */
  readonly reach: number;
  /** Where a target stands, if this state of the picture has its part. */
  readonly areaOf: (target: Target) => Area | undefined;
}

export const partOf = ({ id, part }: Target): string => part ?? id;

const layouts = {
  sequence: layOutSequence,
  timeline: layOutTimeline,
  bars: layOutBars,
  chart: layOutChart,
  network: layOutNetwork,
};

/** `widthPx` is the width that the picture would have at the usual size of text. */
export function layOut(
  picture: Drawable,
  states: readonly StepPicture[],
  targets: readonly Target[],
  widthPx: number,
): Canvas {
  if (!hasKind(picture)) {
    const height = picture.height ?? PIXEL_CANVAS.height;
    return {
      ...PIXEL_CANVAS,
      height,
      scene: picture,
      reach: LEAST_TARGET_PX,
      areaOf: (each) => areaInPixels(each, picture),
    };
  }
  const width = Math.floor(widthPx / UNIT_PX);
  const layout = layouts[picture.kind] as (picture: StepPicture, setting: Setting<StepPicture>) => Drawn;
  const { areas, height, ...parts } = layout(picture, { states, width, targets: targets.map(partOf) });
  const scene = { ...parts, meaning: picture.meaning };
  return { scene, width, height: Math.ceil(height), reach: REACH, areaOf: (target) => areas.get(partOf(target)) };
}

/**
 * Larger words need a layout for a smaller width, which is then scaled up. This is the smallest width from `wantedPx`
 * on at which no state has labels or targets that collide, so the words grow as far as they can.
 */
export function fittingWidthPx(states: readonly Drawable[], targets: readonly Target[], wantedPx: number): number {
  const fits = (widthPx: number): boolean =>
    states.every((state) => {
      const canvas = layOut(state, states, targets, widthPx);
      return collisionsIn(canvas).length + closeTargets(canvas, targets).length === 0;
    });
  // The content check has made sure that a picture with changes fits, and trying them all would take time.
  if (wantedPx >= USUAL_PX && states.length > 1) return USUAL_PX;
  const smaller = [0, 1, 2, 3, 4, 5].map((step) => wantedPx + 12 * step).filter((widthPx) => widthPx < NARROW_PX);
  return [...smaller, Math.min(Math.max(wantedPx, NARROW_PX), USUAL_PX), USUAL_PX].find(fits) ?? WIDEST_PX;
}

/** The pairs of targets that stand too close for a finger to tell them apart. */
export function closeTargets({ areaOf, reach }: Canvas, targets: readonly Target[]): readonly Collision[] {
  return overlapsAmong(
    targets.flatMap((target) => {
      const { at, size } = areaOf(target) ?? {};
      return at && size
        ? { name: `“${target.id}”`, at, size: [Math.max(reach, size[0]), Math.max(reach, size[1])] as const }
        : [];
    }),
  );
}

function areaInPixels(target: Target, { nodes = [] }: Scene): Area | undefined {
  const { at, size, label } = target;
  if (at) return { at, size: size ?? (label ? [pillWidth(label) + 8, 28] : [34, 34]) };
  const node = nodes.find(({ id }) => id === partOf(target));
  if (!node) return undefined;
  const [across, down] = nodeBox(node);
  return { at: node.at, size: size ?? [2 * across + 10, 2 * down + 10] };
}
