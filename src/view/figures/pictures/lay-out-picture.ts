/** Turns a picture into a scene. It needs only a width and never asks a browser, so the content check sees what learners see. */
import { isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { PictureOf, StepPicture } from '#content/figures/picture.ts';
import type { Scene } from '#content/figures/scene.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { getNodeHalfSize, pillWidth } from '#view/ui/drawing/geometry.ts';
import { layOutBars } from './bars.ts';
import { layOutChart } from './chart.ts';
import { type Collision, findSceneCollisions, findOverlappingShapes } from './collisions.ts';
import { layOutNetwork } from './network.ts';
import { layOutSequence } from './sequence.ts';
import {
  type PartArea,
  type SizedSketch,
  MIN_TAP_TARGET_PX,
  MIN_TAP_TARGET_UNITS,
  type PictureLayoutContext,
  UNIT_PX,
  DEFAULT_PICTURE_WIDTH_PX,
} from './sketch.ts';
import { layOutTimeline } from './timeline.ts';

/** How wide a picture is on a phone of 320 px. */
export const NARROW_PICTURE_WIDTH_PX = 280;
/** The content check lets the card figures of earlier releases pass, which were made for this width. */
const WIDEST_PX = 360;
const PIXEL_CANVAS = { width: 320, height: 150 };

export type TableOrLogsPicture = PictureOf<'table' | 'logs'>;
export type DrawablePicture = Exclude<StepPicture, TableOrLogsPicture>;

export const isTableOrLogs = (picture: StepPicture): picture is TableOrLogsPicture =>
  picture.kind === 'table' || picture.kind === 'logs';

export interface PictureLayout {
  readonly scene: Scene;
  readonly width: number;
  readonly height: number;
  /** What a finger needs, in the units of this canvas. */
  readonly reach: number;
  /** Where a target stands, if this state of the picture has its part. */
  readonly areaOf: (target: PointTarget) => PartArea | undefined;
}

export const getTargetPartId = ({ id, part }: PointTarget): string => part ?? id;

const layouts = {
  sequence: layOutSequence,
  timeline: layOutTimeline,
  bars: layOutBars,
  chart: layOutChart,
  network: layOutNetwork,
};

/** `widthPx` is the width that the picture would have at the usual size of text. */
export function layOutPicture(
  picture: DrawablePicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
  widthPx: number,
): PictureLayout {
  if (!isStructuredPicture(picture)) {
    const height = picture.height ?? PIXEL_CANVAS.height;
    return {
      ...PIXEL_CANVAS,
      height,
      scene: picture,
      reach: MIN_TAP_TARGET_PX,
      areaOf: (each) => areaInPixels(each, picture),
    };
  }
  const width = Math.floor(widthPx / UNIT_PX);
  const layout = layouts[picture.kind] as (
    picture: StepPicture,
    setting: PictureLayoutContext<StepPicture>,
  ) => SizedSketch;
  const { areas, height, ...parts } = layout(picture, { states, width, targets: targets.map(getTargetPartId) });
  const scene = { ...parts, meaning: picture.meaning };
  return {
    scene,
    width,
    height: Math.ceil(height),
    reach: MIN_TAP_TARGET_UNITS,
    areaOf: (target) => areas.get(getTargetPartId(target)),
  };
}

/**
 * Larger words need a layout for a smaller width, which is then scaled up. This is the smallest width from `wantedPx`
 * on at which no state has labels or targets that collide, so the words grow as far as they can.
 */
export function findFittingWidthPx(
  states: readonly DrawablePicture[],
  targets: readonly PointTarget[],
  wantedPx: number,
): number {
  const fits = (widthPx: number): boolean =>
    states.every((state) => {
      const canvas = layOutPicture(state, states, targets, widthPx);
      return findSceneCollisions(canvas).length + findCrowdedTargets(canvas, targets).length === 0;
    });
  // The content check has made sure that a picture with changes fits, and trying them all would take time.
  if (wantedPx >= DEFAULT_PICTURE_WIDTH_PX && states.length > 1) return DEFAULT_PICTURE_WIDTH_PX;
  const smaller = [0, 1, 2, 3, 4, 5]
    .map((step) => wantedPx + 12 * step)
    .filter((widthPx) => widthPx < NARROW_PICTURE_WIDTH_PX);
  return (
    [
      ...smaller,
      Math.min(Math.max(wantedPx, NARROW_PICTURE_WIDTH_PX), DEFAULT_PICTURE_WIDTH_PX),
      DEFAULT_PICTURE_WIDTH_PX,
    ].find(fits) ?? WIDEST_PX
  );
}

/** The pairs of targets that stand too close for a finger to tell them apart. */
export function findCrowdedTargets(
  { areaOf, reach }: PictureLayout,
  targets: readonly PointTarget[],
): readonly Collision[] {
  return findOverlappingShapes(
    targets.flatMap((target) => {
      const { at, size } = areaOf(target) ?? {};
      return at && size
        ? { name: `“${target.id}”`, at, size: [Math.max(reach, size[0]), Math.max(reach, size[1])] as const }
        : [];
    }),
  );
}

function areaInPixels(target: PointTarget, { nodes = [] }: Scene): PartArea | undefined {
  const { at, size, label } = target;
  if (at) return { at, size: size ?? (label ? [pillWidth(label) + 8, 28] : [34, 34]) };
  const node = nodes.find(({ id }) => id === getTargetPartId(target));
  if (!node) return undefined;
  const [across, down] = getNodeHalfSize(node);
  return { at: node.at, size: size ?? [2 * across + 10, 2 * down + 10] };
}
