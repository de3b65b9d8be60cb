/** Works out from the content alone where the part stands that a target names. */
import { indexOfCell } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { Target } from '#content/lessons/step.ts';
import { type Drawable, isTable, layOut, partOf, type Table } from '#view/figures/pictures/lay-out-picture.ts';
import { type Area, USUAL_PX } from '#view/figures/pictures/sketch.ts';

/** Rows and columns are counted without their headings. An area is in the units of its canvas. */
export type NamedPart = { readonly name: string } & (
  | { readonly kind: 'row'; readonly row: number }
  | { readonly kind: 'heading'; readonly column: number }
  | { readonly kind: 'cell'; readonly row: number; readonly column: number }
  | { readonly kind: 'area'; readonly area: Area }
);

export function namedParts(states: readonly StepPicture[], targets: readonly Target[]): readonly NamedPart[] {
  const [opening] = states;
  if (!opening) return [];
  return targets.map((target) =>
    isTable(opening) ? inTable(opening, target) : onCanvas(opening, states, targets, target),
  );
}

function inTable({ rows, columns = [] }: Table, target: Target): NamedPart {
  const { name } = target;
  const [id = '', key] = partOf(target).split('.');
  const columnIds = columns.map((column) => column.id);
  const row = rows.findIndex((each) => each.id === id);
  if (row < 0) return { name, kind: 'heading', column: columnIds.indexOf(id) };
  return key === undefined
    ? { name, kind: 'row', row }
    : { name, kind: 'cell', row, column: indexOfCell(key, columnIds) };
}

function onCanvas(
  opening: Drawable,
  states: readonly StepPicture[],
  targets: readonly Target[],
  target: Target,
): NamedPart {
  const { areaOf, reach } = layOut(opening, states, targets, USUAL_PX);
  const area = areaOf(target);
  if (!area) throw new Error(`The picture has no part for “${target.name}”.`);
  // A small part has a target that is large enough for a finger.
  const size: Area['size'] = [Math.max(reach, area.size[0]), Math.max(reach, area.size[1])];
  return { name: target.name, kind: 'area', area: { at: area.at, size } };
}
