/** Finds the names in a change that the picture does not have, and the values that its kind does not allow. */
import { changedPicture, hasKind, idOfPart, indexOfCell, listsOf } from '#content/figures/picture-changes.ts';
import {
  picture as pictureSchema,
  type Picture,
  type PictureChange,
  type StepPicture,
} from '#content/figures/picture.ts';
import type { Scene } from '#content/figures/scene.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { nearestWord } from '../parse/nearest-word.ts';
import { allOf, quoted } from '#authoring/parse/describe-schema.ts';

const PIXEL_LISTS = ['nodes', 'wires', 'notes', 'bars', 'charts', 'logs', 'crosses'] as const;

export function changeErrors(before: StepPicture, change: PictureChange): readonly string[] {
  if (!hasKind(before)) return pixelChangeErrors(before, change);
  const misplaced = PIXEL_LISTS.filter((list) => change[list]);
  if (misplaced.length > 0) {
    return [`a change of a ${before.kind} uses “set”, “add”, “without” and “caption”, but not ${quoted(misplaced[0])}`];
  }
  const added = changedPicture(before, { ...change, set: {} }) as Picture;
  const unknown = [
    ...(change.without ?? []).flatMap((name) => unknownPart(before, name)),
    ...Object.keys(change.set ?? {}).flatMap((name) => unknownPart(added, name.split('.')[0] ?? '')),
  ];
  const misfits = misfitsIn(changedPicture(before, change));
  // What was wrong before the change has been reported where it was written.
  const earlier = misfits.length > 0 ? misfitsIn(before) : [];
  const fresh = misfits.filter((reason) => !earlier.includes(reason));
  return [...unknown, ...fresh.map((reason) => `after this change, ${reason}`)];
}

function misfitsIn(picture: StepPicture): readonly string[] {
  const checked = checkSchema(pictureSchema, picture);
  return checked.ok ? [] : checked.error.map(({ reason }) => reason);
}

export const idsIn = (picture: Picture): readonly string[] =>
  [...listsOf(picture)].flatMap(([list, parts]) => parts.flatMap((part) => idOfPart(list, part) ?? []));

/** Says so if the picture has no part, cell or value with this name. */
export function unknownPart(picture: Picture, name: string): readonly string[] {
  const [id = '', key] = name.split('.');
  const ids = idsIn(picture);
  if (!ids.includes(id)) return [notAmong(id, ids, 'part')];
  if (key === undefined) return [];
  const columns = ('columns' in picture && picture.columns?.map((column) => column.id)) || [];
  return indexOfCell(key, columns) < 0 ? [notAmong(key, columns, 'column')] : [];
}

export function notAmong(name: string, known: readonly string[], noun: string): string {
  const nearest = nearestWord(name, known);
  const missing = `the picture has no ${noun} ${quoted(name)}`;
  if (nearest !== undefined) return `${missing}. Did you mean ${quoted(nearest)}?`;
  return known.length === 0 ? missing : `${missing}, only ${allOf(known.map(quoted))}`;
}

function pixelChangeErrors(before: Scene, change: PictureChange): readonly string[] {
  const changed = changedPicture(before, change) as Scene;
  const idsOf = (scene: Scene) => PIXEL_LISTS.flatMap((list) => (scene[list] ?? []).flatMap(({ id }) => id ?? []));
  const ids = idsOf(changed);
  const nodes = (changed.nodes ?? []).map(({ id }) => id);
  const ends = (changed.wires ?? []).flatMap(({ from, to }) => [from, to].filter((end) => typeof end === 'string'));
  const misplaced = (['set', 'add', 'caption'] as const).filter((key) => change[key] !== undefined);
  return [
    ...misplaced.map((key) => `${quoted(key)} needs a picture with a “kind”, or one that is “basedOn” such a picture`),
    ...(change.without ?? []).filter((id) => !idsOf(before).includes(id)).map((id) => `there is no part ${id}`),
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `two parts have the id ${id}`),
    ...ends.filter((id) => !nodes.includes(id)).map((id) => `a wire ends at ${id}, which is no node`),
  ];
}
