/**
 * Converts a picture to a pixel-based one, whose shapes have positions. The layout depends only on a width and never
 * measures the DOM, so the content check sees the same result as learners. See `canvas.ts` for states, parts and
 * targets.
 */
import { isStructuredPicture } from '#content/figures/picture-changes.ts';
import type { PictureOf, StepPicture } from '#content/figures/picture.ts';
import type { PixelPicture } from '#content/figures/pixel-picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { getNodeHalfSize, pillWidth } from '#view/ui/drawing/geometry.ts';
import { layOutBars } from './bars.ts';
import { layOutChart } from './chart.ts';
import { type Collision, findPictureCollisions, findOverlappingShapes } from './collisions.ts';
import { layOutNetwork } from './network.ts';
import { layOutSequence } from './sequence.ts';
import {
  type PartArea,
  type SizedCanvas,
  MIN_TAP_TARGET_PX,
  MIN_TAP_TARGET_UNITS,
  type PictureLayoutContext,
  UNIT_PX,
  DEFAULT_PICTURE_WIDTH_PX,
} from './canvas.ts';
import { layOutTimeline } from './timeline.ts';

/** A picture's width on a phone that's 320 px wide. */
export const NARROW_PICTURE_WIDTH_PX = 280;
/** The fallback if no narrower width fits. The content check reports such a picture, but a build still shows it. */
const MAX_PICTURE_WIDTH_PX = 360;
/** The canvas of a pixel-based picture, whose author positions every part. The picture can override the height. */
const PIXEL_CANVAS = { width: 320, height: 150 };

export type TableOrLogsPicture = PictureOf<'table' | 'logs'>;
export type DrawablePicture = Exclude<StepPicture, TableOrLogsPicture>;

export const isTableOrLogs = (picture: StepPicture): picture is TableOrLogsPicture =>
  picture.kind === 'table' || picture.kind === 'logs';

export interface PictureLayout {
  readonly pixels: PixelPicture;
  readonly width: number;
  readonly height: number;
  /** The minimum size of a tap target, in this canvas's units. */
  readonly minTapSize: number;
  /** Returns a target's area, or `undefined` if its part doesn't exist in this state of the picture. */
  readonly areaOf: (target: PointTarget) => PartArea | undefined;
}

export const getTargetPartId = ({ id, part }: PointTarget): string => part ?? id;

const layoutsByKind = {
  sequence: layOutSequence,
  timeline: layOutTimeline,
  bars: layOutBars,
  chart: layOutChart,
  network: layOutNetwork,
};

/**
 * Lays out one state of a picture, leaving room for all of `states`. `widthPx` is the width that the picture would have
 * at the default text size. A pixel-based picture ignores both, because it's already laid out.
 */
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
      pixels: picture,
      minTapSize: MIN_TAP_TARGET_PX,
      areaOf: (target) => findPixelTargetArea(target, picture),
    };
  }
  const width = Math.floor(widthPx / UNIT_PX);
  const layOut = layoutsByKind[picture.kind] as (
    picture: StepPicture,
    context: PictureLayoutContext<StepPicture>,
  ) => SizedCanvas;
  const { areas, height, ...parts } = layOut(picture, { states, width, targets: targets.map(getTargetPartId) });
  const pixels = { ...parts, meaning: picture.meaning };
  return {
    pixels,
    width,
    height: Math.ceil(height),
    minTapSize: MIN_TAP_TARGET_UNITS,
    areaOf: (target) => areas.get(getTargetPartId(target)),
  };
}

/**
 * Returns the width to lay out a picture at. The layout is then scaled to fill the available space, so a smaller width
 * means larger text.
 *
 * It tries a few widths from `preferredWidthPx` up to the default width, and returns the first at which no state has
 * colliding labels or targets. If none fits, it returns `MAX_PICTURE_WIDTH_PX`.
 */
export function findFittingWidthPx(
  states: readonly DrawablePicture[],
  targets: readonly PointTarget[],
  preferredWidthPx: number,
): number {
  const fitsAtWidth = (widthPx: number): boolean =>
    states.every((state) => {
      const layout = layOutPicture(state, states, targets, widthPx);
      return findPictureCollisions(layout).length + findCrowdedTargets(layout, targets).length === 0;
    });
  // The content check has already verified that a picture with several states fits the default width, and laying them
  // all out would be slow.
  if (preferredWidthPx >= DEFAULT_PICTURE_WIDTH_PX && states.length > 1) return DEFAULT_PICTURE_WIDTH_PX;
  const narrowWidthsPx = [0, 1, 2, 3, 4, 5]
    .map((step) => preferredWidthPx + 12 * step)
    .filter((widthPx) => widthPx < NARROW_PICTURE_WIDTH_PX);
  return (
    [
      ...narrowWidthsPx,
      Math.min(Math.max(preferredWidthPx, NARROW_PICTURE_WIDTH_PX), DEFAULT_PICTURE_WIDTH_PX),
      DEFAULT_PICTURE_WIDTH_PX,
    ].find(fitsAtWidth) ?? MAX_PICTURE_WIDTH_PX
  );
}

/** Finds the pairs of targets that are too close together to tap separately. */
export function findCrowdedTargets(
  { areaOf, minTapSize }: PictureLayout,
  targets: readonly PointTarget[],
): readonly Collision[] {
  return findOverlappingShapes(
    targets.flatMap((target) => {
      const { at, size } = areaOf(target) ?? {};
      return at && size
        ? { name: `“${target.id}”`, at, size: [Math.max(minTapSize, size[0]), Math.max(minTapSize, size[1])] as const }
        : [];
    }),
  );
}

/**
 * Finds a target's area in a pixel-based picture, from its explicit position or else from the node that it refers to.
 * Without an explicit size, the area surrounds the target's label or node, or is a default square.
 */
function findPixelTargetArea(target: PointTarget, { nodes = [] }: PixelPicture): PartArea | undefined {
  const { at, size, label } = target;
  if (at) return { at, size: size ?? (label ? [pillWidth(label) + 8, 28] : [34, 34]) };
  const node = nodes.find(({ id }) => id === getTargetPartId(target));
  if (!node) return undefined;
  const [halfWidth, halfHeight] = getNodeHalfSize(node);
  return { at: node.at, size: size ?? [2 * halfWidth + 10, 2 * halfHeight + 10] };
}
