/** Applies a change to the picture of a step. The content check has made sure that the result is a sound picture. */
import type { Picture, PictureChange, StepPicture } from './picture.ts';
import type { Scene, SceneChange } from './scene.ts';

/** A part of any list of any kind of picture. */
export type PicturePart = Readonly<Record<string, unknown>>;

export const isStructuredPicture = (picture: StepPicture): picture is Picture =>
  picture.kind !== undefined && picture.kind !== 'pixels';

export function applyPictureChange(picture: StepPicture, change: PictureChange | undefined): StepPicture {
  if (!change) return picture;
  if (!isStructuredPicture(picture)) return changedScene(picture, change);
  const { meaning, without = [], add = {}, set = {}, caption = picture.caption } = change;
  const lists = getPartLists(picture);
  for (const [list, parts] of lists) lists.set(list, withoutParts(list, parts, without));
  for (const [list, parts] of Object.entries(add)) lists.set(list, [...(lists.get(list) ?? []), ...parts]);
  const columns = (lists.get('columns') ?? []).map(({ id }) => id);
  for (const [name, value] of Object.entries(set)) {
    const [id, key] = name.split('.');
    for (const [list, parts] of lists) {
      lists.set(
        list,
        parts.map((part) => (getPicturePartId(list, part) === id ? changedPart(part, key, value, columns) : part)),
      );
    }
  }
  return { ...picture, ...Object.fromEntries(lists), meaning, caption };
}

/** The lists of parts that a picture has, by their keys. */
export const getPartLists = (picture: Picture): Map<string, readonly PicturePart[]> =>
  new Map(Object.entries(picture).filter((entry): entry is [string, PicturePart[]] => isListOfParts(entry[1])));

const isListOfParts = (value: unknown): boolean => Array.isArray(value) && value.every(isPart);
const isPart = (value: unknown): value is PicturePart =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A wire is named after its ends, unless it has an id. */
export function getPicturePartId(list: string, { id, from, to }: PicturePart): string | undefined {
  if (typeof id === 'string') return id;
  return list === 'wires' ? `${String(from)}-${String(to)}` : undefined;
}

/** A node takes its wires with it. */
function withoutParts(list: string, parts: readonly PicturePart[], gone: readonly unknown[]): readonly PicturePart[] {
  const namesOf = (part: PicturePart) => [
    getPicturePartId(list, part),
    ...(list === 'wires' ? [part['from'], part['to']] : []),
  ];
  return parts.filter((part) => !namesOf(part).some((name) => gone.includes(name)));
}

/** The index of the cell or value that a key names, or -1 if it is a key of the part itself. */
export const findCellIndex = (key: string, columns: readonly unknown[]): number =>
  /^\d+$/.test(key) && !columns.includes(key) ? Number(key) - 1 : columns.indexOf(key);

function changedPart(
  part: PicturePart,
  key: string | undefined,
  value: unknown,
  columns: readonly unknown[],
): PicturePart {
  if (key === undefined) return merged(part, isPart(value) ? value : { label: value });
  const list = 'cells' in part ? 'cells' : 'values';
  const before = part[list];
  const index = findCellIndex(key, columns);
  if (!Array.isArray(before) || index < 0) return merged(part, { [key]: value });
  const blank = list === 'cells' ? '' : 0;
  const cells = Array.from({ length: Math.max(before.length, index + 1) }, (_, at): unknown => before[at] ?? blank);
  const cell = cells[index];
  cells[index] = isPart(value) ? merged(isPart(cell) ? cell : { label: cell }, value) : (value ?? blank);
  return { ...part, [list]: cells };
}

const merged = (part: PicturePart, keys: PicturePart): PicturePart =>
  Object.fromEntries(Object.entries({ ...part, ...keys }).filter(([, value]) => value !== null));

/** In pixels, a part replaces the earlier one with its id, and is added otherwise. */
function changedScene(scene: Scene, change: SceneChange): Scene {
  const joined = <Each extends { readonly id?: string | undefined }>(parts: Each[] = [], changed: Each[] = []) => {
    const gone = new Set([...(change.without ?? []), ...changed.flatMap(({ id }) => id ?? [])]);
    return [...parts.filter(({ id }) => id === undefined || !gone.has(id)), ...changed];
  };
  return {
    meaning: change.meaning,
    height: scene.height,
    nodes: joined(scene.nodes, change.nodes),
    wires: joined(scene.wires, change.wires),
    notes: joined(scene.notes, change.notes),
    bars: joined(scene.bars, change.bars),
    charts: joined(scene.charts, change.charts),
    logs: joined(scene.logs, change.logs),
    crosses: joined(scene.crosses, change.crosses),
  };
}
