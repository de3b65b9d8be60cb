/** Lays out a picture at phone widths, and reports anything that would look broken on screen. */
import type { Point } from '#content/figures/drawing.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { findPictureCollisions, areasOverlap } from '#view/figures/pictures/collisions.ts';
import {
  type PictureLayout,
  findCrowdedTargets,
  type DrawablePicture,
  isTableOrLogs,
  layOutPicture,
  NARROW_PICTURE_WIDTH_PX,
  type TableOrLogsPicture,
} from '#view/figures/pictures/lay-out-picture.ts';
import { MIN_TAP_TARGET_PX, DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/canvas.ts';
import { layOutTable } from '#view/figures/pictures/table-layout.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';

const ADVICE_BY_KIND: Readonly<Record<string, string>> = {
  sequence: 'Shorten the words, or use fewer lanes.',
  timeline: 'Shorten the words, or move one of the parts to a row of its own.',
  bars: 'Shorten the words.',
  chart: 'Shorten the words.',
  network: 'Shorten the words, or give the nodes other “places”.',
};

/**
 * Returns a message for each layout problem. `states` lists every version of the picture that the step can show, and
 * `targets` lists the parts that the learner can tap.
 */
export function findLayoutProblems(
  picture: StepPicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
): readonly string[] {
  if (isTableOrLogs(picture)) return findTableFlaws(picture, states as readonly TableOrLogsPicture[], targets);
  const flaws = [DEFAULT_PICTURE_WIDTH_PX, NARROW_PICTURE_WIDTH_PX].flatMap((widthPx) =>
    findCanvasFlaws(picture, states, targets, widthPx),
  );
  return [...new Set(flaws)];
}

function findTableFlaws(
  picture: TableOrLogsPicture,
  states: readonly TableOrLogsPicture[],
  targets: readonly PointTarget[],
): readonly string[] {
  const { minWidthPx } = layOutTable(picture, states, 0, targets);
  if (minWidthPx <= NARROW_PICTURE_WIDTH_PX) return [];
  const targetsNote =
    minWidthPx > layOutTable(picture, states, 0, []).minWidthPx ? ` with targets of ${MIN_TAP_TARGET_PX} px` : '';
  return [
    `the table needs ${Math.ceil(minWidthPx)} px${targetsNote}, and a small phone has ${NARROW_PICTURE_WIDTH_PX}. Shorten its longest words, or use fewer columns.`,
  ];
}

function findCanvasFlaws(
  picture: DrawablePicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
  widthPx: number,
): readonly string[] {
  const layout = layOutPicture(picture, states, targets, widthPx);
  const advice = ADVICE_BY_KIND[picture.kind ?? ''] ?? 'Move it, or give the picture a “kind”, which places its parts.';
  return [
    // A collision without an `other` shape means that the shape crosses the picture's edge.
    ...findPictureCollisions(layout).map(({ shape, other }) =>
      other ? `${shape.name} and ${other.name} collide. ${advice}` : `${shape.name} leaves the picture. ${advice}`,
    ),
    ...(picture.kind === 'network' ? findNetworkFlaws(layout, picture.zones ?? []) : []),
    ...findCrowdedTargets(layout, targets).map(
      ({ shape, other }) =>
        `the targets ${shape.name} and ${other?.name} are too close for each to have ${MIN_TAP_TARGET_PX} px. Choose parts that stand further apart, or ask with “choose”.`,
    ),
  ];
}

/** Reports wires that run through a node, and zones (frames around nodes) that overlap a node that isn't a member. */
function findNetworkFlaws(
  layout: PictureLayout,
  zones: readonly { id: string; nodes: readonly string[] }[],
): readonly string[] {
  const { nodes = [], wires = [] } = layout.pixels;
  const getArea = (id: string) => layout.areaOf({ id, name: id });
  return nodes.flatMap(({ id, at }) => [
    ...wires
      .filter(({ from, to }) => typeof from !== 'string' && typeof to !== 'string' && passesNear(from, to, at))
      .map(() => `a wire runs through the node ${quoteValue(id)}. Give the nodes other “places”.`),
    ...zones
      .filter((zone) => {
        const area = getArea(zone.id);
        // Treat the node as a 20 px square.
        return area && !zone.nodes.includes(id) && areasOverlap(area, { at, size: [20, 20] });
      })
      .map(
        (zone) =>
          `the zone ${quoteValue(zone.id)} also takes in the node ${quoteValue(id)}. Give the nodes other “places”.`,
      ),
  ]);
}

/** Whether a line segment passes within 15 px of a point, somewhere between its ends. */
function passesNear([fromX, fromY]: Point, [toX, toY]: Point, [x, y]: Point): boolean {
  const dx = toX - fromX;
  const dy = toY - fromY;
  // How far along the segment the closest point is, from 0 at its start to 1 at its end.
  const fraction = ((x - fromX) * dx + (y - fromY) * dy) / (dx ** 2 + dy ** 2);
  return fraction > 0 && fraction < 1 && Math.hypot(fromX + fraction * dx - x, fromY + fraction * dy - y) < 15;
}
