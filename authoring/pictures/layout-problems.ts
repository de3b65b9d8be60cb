/** Lays a picture out as a phone would, and says what the screen would show to be broken. */
import type { Point } from '#content/figures/drawing.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { findSceneCollisions, areasOverlap } from '#view/figures/pictures/collisions.ts';
import {
  type PictureLayout,
  findCrowdedTargets,
  type DrawablePicture,
  isTableOrLogs,
  layOutPicture,
  NARROW_PICTURE_WIDTH_PX,
  type TableOrLogsPicture,
} from '#view/figures/pictures/lay-out-picture.ts';
import { MIN_TAP_TARGET_PX, DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/sketch.ts';
import { layOutTable } from '#view/figures/pictures/table-layout.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';

const ADVICE: Readonly<Record<string, string>> = {
  sequence: 'Shorten the words, or use fewer lanes.',
  timeline: 'Shorten the words, or move one of the parts to a row of its own.',
  bars: 'Shorten the words.',
  chart: 'Shorten the words.',
  network: 'Shorten the words, or give the nodes other “places”.',
};

/** `states` are all that the picture can turn into. */
export function findLayoutProblems(
  picture: StepPicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
): readonly string[] {
  if (isTableOrLogs(picture)) return tableFlaws(picture, states as readonly TableOrLogsPicture[], targets);
  const flaws = [DEFAULT_PICTURE_WIDTH_PX, NARROW_PICTURE_WIDTH_PX].flatMap((widthPx) =>
    canvasFlaws(picture, states, targets, widthPx),
  );
  return [...new Set(flaws)];
}

function tableFlaws(
  picture: TableOrLogsPicture,
  states: readonly TableOrLogsPicture[],
  targets: readonly PointTarget[],
): readonly string[] {
  const { minWidthPx } = layOutTable(picture, states, 0, targets);
  if (minWidthPx <= NARROW_PICTURE_WIDTH_PX) return [];
  const cause =
    minWidthPx > layOutTable(picture, states, 0, []).minWidthPx ? ` with targets of ${MIN_TAP_TARGET_PX} px` : '';
  return [
    `the table needs ${Math.ceil(minWidthPx)} px${cause}, and a small phone has ${NARROW_PICTURE_WIDTH_PX}. Shorten its longest words, or use fewer columns.`,
  ];
}

function canvasFlaws(
  picture: DrawablePicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
  widthPx: number,
): readonly string[] {
  const canvas = layOutPicture(picture, states, targets, widthPx);
  const advice = ADVICE[picture.kind ?? ''] ?? 'Move it, or give the picture a “kind”, which places its parts.';
  return [
    ...findSceneCollisions(canvas).map(({ shape, other }) =>
      other ? `${shape.name} and ${other.name} collide. ${advice}` : `${shape.name} leaves the picture. ${advice}`,
    ),
    ...(picture.kind === 'network' ? networkFlaws(canvas, picture.zones ?? []) : []),
    ...findCrowdedTargets(canvas, targets).map(
      ({ shape, other }) =>
        `the targets ${shape.name} and ${other?.name} are too close for each to have ${MIN_TAP_TARGET_PX} px. Choose parts that stand further apart, or ask with “choose”.`,
    ),
  ];
}

function networkFlaws(
  canvas: PictureLayout,
  zones: readonly { id: string; nodes: readonly string[] }[],
): readonly string[] {
  const { nodes = [], wires = [] } = canvas.scene;
  const areaOf = (id: string) => canvas.areaOf({ id, name: id });
  return nodes.flatMap(({ id, at }) => [
    ...wires
      .filter(({ from, to }) => typeof from !== 'string' && typeof to !== 'string' && passes(from, to, at))
      .map(() => `a wire runs through the node ${quoteValue(id)}. Give the nodes other “places”.`),
    ...zones
      .filter((zone) => {
        const area = areaOf(zone.id);
        return area && !zone.nodes.includes(id) && areasOverlap(area, { at, size: [20, 20] });
      })
      .map(
        (zone) =>
          `the zone ${quoteValue(zone.id)} also takes in the node ${quoteValue(id)}. Give the nodes other “places”.`,
      ),
  ]);
}

/** Whether a line comes close to a point somewhere between its ends. */
function passes([fromX, fromY]: Point, [toX, toY]: Point, [x, y]: Point): boolean {
  const across = toX - fromX;
  const down = toY - fromY;
  const share = ((x - fromX) * across + (y - fromY) * down) / (across ** 2 + down ** 2);
  return share > 0 && share < 1 && Math.hypot(fromX + share * across - x, fromY + share * down - y) < 15;
}
