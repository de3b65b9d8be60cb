/** Computes, from the content alone, the location of the part that each tap target names. */
import { findCellIndex } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import {
  type DrawablePicture,
  isTableOrLogs,
  layOutPicture,
  getTargetPartId,
  type TableOrLogsPicture,
} from '#view/figures/pictures/lay-out-picture.ts';
import { type PartArea, DEFAULT_PICTURE_WIDTH_PX } from '#view/figures/pictures/canvas.ts';

/** Row and column indexes don't count the headings. An area is measured in canvas units. */
export type TargetLocation = { readonly name: string } & (
  | { readonly kind: 'row'; readonly row: number }
  | { readonly kind: 'heading'; readonly column: number }
  | { readonly kind: 'cell'; readonly row: number; readonly column: number }
  | { readonly kind: 'area'; readonly area: PartArea }
);

export function locateTargets(
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
): readonly TargetLocation[] {
  const [openingPicture] = states;
  if (!openingPicture) return [];
  return targets.map((target) =>
    isTableOrLogs(openingPicture)
      ? locateInTable(openingPicture, target)
      : locateOnCanvas(openingPicture, states, targets, target),
  );
}

function locateInTable({ rows, columns = [] }: TableOrLogsPicture, target: PointTarget): TargetLocation {
  const { name } = target;
  const [id = '', key] = getTargetPartId(target).split('.');
  const columnIds = columns.map((column) => column.id);
  const row = rows.findIndex((candidate) => candidate.id === id);
  if (row < 0) return { name, kind: 'heading', column: columnIds.indexOf(id) };
  return key === undefined
    ? { name, kind: 'row', row }
    : { name, kind: 'cell', row, column: findCellIndex(key, columnIds) };
}

function locateOnCanvas(
  openingPicture: DrawablePicture,
  states: readonly StepPicture[],
  targets: readonly PointTarget[],
  target: PointTarget,
): TargetLocation {
  const { areaOf, minTapSize: minTargetSize } = layOutPicture(
    openingPicture,
    states,
    targets,
    DEFAULT_PICTURE_WIDTH_PX,
  );
  const area = areaOf(target);
  if (!area) throw new Error(`The picture has no part for “${target.name}”.`);
  // A small part's target is enlarged to the minimum size for a finger.
  const size: PartArea['size'] = [Math.max(minTargetSize, area.size[0]), Math.max(minTargetSize, area.size[1])];
  return { name: target.name, kind: 'area', area: { at: area.at, size } };
}
