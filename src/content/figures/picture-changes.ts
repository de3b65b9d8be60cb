/** Applies changes to a step's picture. The content linter has already verified that each result is a valid picture. */
import type { StructuredPicture, PictureChange, StepPicture } from './picture.ts';
import type { PixelPicture, PixelChange } from './pixel-picture.ts';

/** An element of any list in any kind of picture, such as a node, a wire or a row. */
export type PicturePart = Readonly<Record<string, unknown>>;

/** Whether the picture is laid out automatically from its `kind`, as opposed to being positioned in pixels. */
export const isStructuredPicture = (picture: StepPicture): picture is StructuredPicture =>
  picture.kind !== undefined && picture.kind !== 'pixels';

/**
 * Returns the picture with the change applied, without modifying the original. For a structured picture, the order is
 * `without`, `add`, `set`, so `set` can refer to a part that was just added.
 */
export function applyPictureChange(picture: StepPicture, change: PictureChange | undefined): StepPicture {
  if (!change) return picture;
  if (!isStructuredPicture(picture)) return applyPixelChange(picture, change);
  const { meaning, without = [], add = {}, set = {}, caption = picture.caption } = change;
  const lists = getPartLists(picture);
  for (const [listName, parts] of lists) lists.set(listName, removeParts(listName, parts, without));
  for (const [listName, parts] of Object.entries(add)) lists.set(listName, [...(lists.get(listName) ?? []), ...parts]);
  const columnIds = (lists.get('columns') ?? []).map(({ id }) => id);
  for (const [path, value] of Object.entries(set)) {
    // A path is either a part's ID or `id.key`, as in `b.state`.
    const [id, key] = path.split('.');
    for (const [listName, parts] of lists) {
      lists.set(
        listName,
        parts.map((part) =>
          getPicturePartId(listName, part) === id ? setPartValue(part, key, value, columnIds) : part,
        ),
      );
    }
  }
  return { ...picture, ...Object.fromEntries(lists), meaning, caption };
}

/** Returns the picture's lists of parts, keyed by property name, such as `nodes` or `wires`. */
export const getPartLists = (picture: StructuredPicture): Map<string, readonly PicturePart[]> =>
  new Map(Object.entries(picture).filter((entry): entry is [string, PicturePart[]] => isListOfParts(entry[1])));

const isListOfParts = (value: unknown): boolean => Array.isArray(value) && value.every(isPart);
const isPart = (value: unknown): value is PicturePart =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the part's ID. For a wire, it defaults to `<from>-<to>`. */
export function getPicturePartId(listName: string, { id, from, to }: PicturePart): string | undefined {
  if (typeof id === 'string') return id;
  return listName === 'wires' ? `${String(from)}-${String(to)}` : undefined;
}

/** Removing a node also removes its wires. */
function removeParts(
  listName: string,
  parts: readonly PicturePart[],
  removedIds: readonly unknown[],
): readonly PicturePart[] {
  const getRelatedIds = (part: PicturePart) => [
    getPicturePartId(listName, part),
    ...(listName === 'wires' ? [part['from'], part['to']] : []),
  ];
  return parts.filter((part) => !getRelatedIds(part).some((id) => removedIds.includes(id)));
}

/**
 * Converts `key`, which is a column ID or a 1-based number, to an index into a row's cells or a series' values. A
 * column ID takes priority, even if it's numeric. Returns -1 for any other key, such as `state`.
 */
export const findCellIndex = (key: string, columnIds: readonly unknown[]): number =>
  /^\d+$/.test(key) && !columnIds.includes(key) ? Number(key) - 1 : columnIds.indexOf(key);

/** Sets one of the part's cells or properties. Without a `key`, `value` is an object to merge in, or a new label. */
function setPartValue(
  part: PicturePart,
  key: string | undefined,
  value: unknown,
  columnIds: readonly unknown[],
): PicturePart {
  if (key === undefined) return mergePart(part, isPart(value) ? value : { label: value });
  // A row has `cells`, and a chart's series has `values`.
  const cellsKey = 'cells' in part ? 'cells' : 'values';
  const oldCells = part[cellsKey];
  const index = findCellIndex(key, columnIds);
  if (!Array.isArray(oldCells) || index < 0) return mergePart(part, { [key]: value });
  const emptyCell = cellsKey === 'cells' ? '' : 0;
  // Pad with empty cells if `index` is past the end.
  const cells = Array.from(
    { length: Math.max(oldCells.length, index + 1) },
    (_, cellIndex): unknown => oldCells[cellIndex] ?? emptyCell,
  );
  const cell = cells[index];
  // An object is merged into the cell, `null` empties it, and any other value replaces it.
  cells[index] = isPart(value) ? mergePart(isPart(cell) ? cell : { label: cell }, value) : (value ?? emptyCell);
  return { ...part, [cellsKey]: cells };
}

/** An override of `null` removes the property. */
const mergePart = (part: PicturePart, overrides: PicturePart): PicturePart =>
  Object.fromEntries(Object.entries({ ...part, ...overrides }).filter(([, value]) => value !== null));

/** In a pixel-based picture, each part of the change replaces the existing part with the same ID, or else is added. */
function applyPixelChange(pixels: PixelPicture, change: PixelChange): PixelPicture {
  const mergeParts = <Part extends { readonly id?: string | undefined }>(
    parts: Part[] = [],
    changedParts: Part[] = [],
  ) => {
    const removedIds = new Set([...(change.without ?? []), ...changedParts.flatMap(({ id }) => id ?? [])]);
    return [...parts.filter(({ id }) => id === undefined || !removedIds.has(id)), ...changedParts];
  };
  return {
    meaning: change.meaning,
    height: pixels.height,
    nodes: mergeParts(pixels.nodes, change.nodes),
    wires: mergeParts(pixels.wires, change.wires),
    notes: mergeParts(pixels.notes, change.notes),
    bars: mergeParts(pixels.bars, change.bars),
    charts: mergeParts(pixels.charts, change.charts),
    logs: mergeParts(pixels.logs, change.logs),
    crosses: mergeParts(pixels.crosses, change.crosses),
  };
}
