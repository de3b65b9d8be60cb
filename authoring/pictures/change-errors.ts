/** Finds the names in a change that the picture does not have, and the values that its kind does not allow. */
import {
  applyPictureChange,
  isStructuredPicture,
  getPicturePartId,
  findCellIndex,
  getPartLists,
} from '#content/figures/picture-changes.ts';
import {
  picture as pictureSchema,
  type Picture,
  type PictureChange,
  type StepPicture,
} from '#content/figures/picture.ts';
import type { Scene } from '#content/figures/scene.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { findNearestWord } from '../parse/nearest-word.ts';
import { joinWithAnd, quoteValue } from '#authoring/parse/describe-schema.ts';

const PIXEL_LISTS = ['nodes', 'wires', 'notes', 'bars', 'charts', 'logs', 'crosses'] as const;

export function findPictureChangeErrors(before: StepPicture, change: PictureChange): readonly string[] {
  if (!isStructuredPicture(before)) return pixelChangeErrors(before, change);
  const misplaced = PIXEL_LISTS.filter((list) => change[list]);
  if (misplaced.length > 0) {
    return [
      `a change of a ${before.kind} uses “set”, “add”, “without” and “caption”, but not ${quoteValue(misplaced[0])}`,
    ];
  }
  const added = applyPictureChange(before, { ...change, set: {} }) as Picture;
  const unknown = [
    ...(change.without ?? []).flatMap((name) => checkPartReference(before, name)),
    ...Object.keys(change.set ?? {}).flatMap((name) => checkPartReference(added, name.split('.')[0] ?? '')),
  ];
  const misfits = misfitsIn(applyPictureChange(before, change));
  // What was wrong before the change has been reported where it was written.
  const earlier = misfits.length > 0 ? misfitsIn(before) : [];
  const fresh = misfits.filter((reason) => !earlier.includes(reason));
  return [...unknown, ...fresh.map((reason) => `after this change, ${reason}`)];
}

function misfitsIn(picture: StepPicture): readonly string[] {
  const checked = checkSchema(pictureSchema, picture);
  return checked.ok ? [] : checked.error.map(({ reason }) => reason);
}

export const listPicturePartIds = (picture: Picture): readonly string[] =>
  [...getPartLists(picture)].flatMap(([list, parts]) => parts.flatMap((part) => getPicturePartId(list, part) ?? []));

/** Says so if the picture has no part, cell or value with this name. */
export function checkPartReference(picture: Picture, name: string): readonly string[] {
  const [id = '', key] = name.split('.');
  const ids = listPicturePartIds(picture);
  if (!ids.includes(id)) return [describeUnknownName(id, ids, 'part')];
  if (key === undefined) return [];
  const columns = ('columns' in picture && picture.columns?.map((column) => column.id)) || [];
  return findCellIndex(key, columns) < 0 ? [describeUnknownName(key, columns, 'column')] : [];
}

export function describeUnknownName(name: string, known: readonly string[], noun: string): string {
  const nearest = findNearestWord(name, known);
  const missing = `the picture has no ${noun} ${quoteValue(name)}`;
  if (nearest !== undefined) return `${missing}. Did you mean ${quoteValue(nearest)}?`;
  return known.length === 0 ? missing : `${missing}, only ${joinWithAnd(known.map(quoteValue))}`;
}

function pixelChangeErrors(before: Scene, change: PictureChange): readonly string[] {
  const changed = applyPictureChange(before, change) as Scene;
  const idsOf = (scene: Scene) => PIXEL_LISTS.flatMap((list) => (scene[list] ?? []).flatMap(({ id }) => id ?? []));
  const ids = idsOf(changed);
  const nodes = (changed.nodes ?? []).map(({ id }) => id);
  const ends = (changed.wires ?? []).flatMap(({ from, to }) => [from, to].filter((end) => typeof end === 'string'));
  const misplaced = (['set', 'add', 'caption'] as const).filter((key) => change[key] !== undefined);
  return [
    ...misplaced.map(
      (key) => `${quoteValue(key)} needs a picture with a “kind”, or one that is “basedOn” such a picture`,
    ),
    ...(change.without ?? []).filter((id) => !idsOf(before).includes(id)).map((id) => `there is no part ${id}`),
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `two parts have the id ${id}`),
    ...ends.filter((id) => !nodes.includes(id)).map((id) => `a wire ends at ${id}, which is no node`),
  ];
}
