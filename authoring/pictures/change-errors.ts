/**
 * Validates a change to a picture. It reports names that the picture doesn't have, and values that its kind doesn't
 * allow.
 */
import { formatList } from '#base/format-list.ts';
import {
  applyPictureChange,
  isStructuredPicture,
  getPicturePartId,
  findCellIndex,
  getPartLists,
} from '#content/figures/picture-changes.ts';
import {
  picture as pictureSchema,
  type StructuredPicture,
  type PictureChange,
  type StepPicture,
} from '#content/figures/picture.ts';
import type { PixelPicture } from '#content/figures/pixel-picture.ts';
import { checkSchema } from '../parse/check-schema.ts';
import { findNearestWord } from '../parse/nearest-word.ts';
import { quoteValue } from '#authoring/parse/describe-schema.ts';

/**
 * The lists of parts in a picture that's positioned in pixels, as opposed to a structured picture, which has a `kind`.
 */
const PIXEL_LISTS = ['nodes', 'wires', 'notes', 'bars', 'charts', 'logs', 'crosses'] as const;

/** Returns a message for each error that applying `change` to the picture `before` would cause. */
export function findPictureChangeErrors(before: StepPicture, change: PictureChange): readonly string[] {
  if (!isStructuredPicture(before)) return findPixelChangeErrors(before, change);
  const unsupportedKeys = PIXEL_LISTS.filter((list) => change[list]);
  if (unsupportedKeys.length > 0) {
    return [
      `a change of a ${before.kind} uses “set”, “add”, “without” and “caption”, but not ${quoteValue(unsupportedKeys[0])}`,
    ];
  }
  // `set` can refer to a part that this change adds, so check its names against the picture with those parts.
  const withAddedParts = applyPictureChange(before, { ...change, set: {} }) as StructuredPicture;
  const referenceErrors = [
    ...(change.without ?? []).flatMap((name) => checkPartReference(before, name)),
    ...Object.keys(change.set ?? {}).flatMap((name) => checkPartReference(withAddedParts, name.split('.')[0] ?? '')),
  ];
  const schemaErrors = findSchemaErrors(applyPictureChange(before, change));
  // Errors that existed before the change have already been reported for the original picture.
  const existingErrors = schemaErrors.length > 0 ? findSchemaErrors(before) : [];
  const newErrors = schemaErrors.filter((reason) => !existingErrors.includes(reason));
  return [...referenceErrors, ...newErrors.map((reason) => `after this change, ${reason}`)];
}

function findSchemaErrors(picture: StepPicture): readonly string[] {
  const parsed = checkSchema(pictureSchema, picture);
  return parsed.ok ? [] : parsed.error.map(({ reason }) => reason);
}

export const listPicturePartIds = (picture: StructuredPicture): readonly string[] =>
  [...getPartLists(picture)].flatMap(([list, parts]) => parts.flatMap((part) => getPicturePartId(list, part) ?? []));

/**
 * Returns an error if the picture has nothing with this name, which is either a part's ID or `<row>.<column>` for a
 * cell.
 */
export function checkPartReference(picture: StructuredPicture, name: string): readonly string[] {
  const [id = '', columnKey] = name.split('.');
  const ids = listPicturePartIds(picture);
  if (!ids.includes(id)) return [describeUnknownName(id, ids, 'part')];
  if (columnKey === undefined) return [];
  const columnIds = ('columns' in picture && picture.columns?.map((column) => column.id)) || [];
  return findCellIndex(columnKey, columnIds) < 0 ? [describeUnknownName(columnKey, columnIds, 'column')] : [];
}

export function describeUnknownName(name: string, validNames: readonly string[], noun: string): string {
  const nearest = findNearestWord(name, validNames);
  const message = `the picture has no ${noun} ${quoteValue(name)}`;
  if (nearest !== undefined) return `${message}. Did you mean ${quoteValue(nearest)}?`;
  return validNames.length === 0 ? message : `${message}, only ${formatList(validNames.map(quoteValue))}`;
}

function findPixelChangeErrors(before: PixelPicture, change: PictureChange): readonly string[] {
  const after = applyPictureChange(before, change) as PixelPicture;
  const listPartIds = (pixels: PixelPicture) =>
    PIXEL_LISTS.flatMap((list) => (pixels[list] ?? []).flatMap(({ id }) => id ?? []));
  const ids = listPartIds(after);
  const nodeIds = (after.nodes ?? []).map(({ id }) => id);
  const wireEndIds = (after.wires ?? []).flatMap(({ from, to }) => [from, to].filter((end) => typeof end === 'string'));
  const unsupportedKeys = (['set', 'add', 'caption'] as const).filter((key) => change[key] !== undefined);
  return [
    ...unsupportedKeys.map(
      (key) => `${quoteValue(key)} needs a picture with a “kind”, or one that is “basedOn” such a picture`,
    ),
    ...(change.without ?? []).filter((id) => !listPartIds(before).includes(id)).map((id) => `there is no part ${id}`),
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `two parts have the id ${id}`),
    ...wireEndIds.filter((id) => !nodeIds.includes(id)).map((id) => `a wire ends at ${id}, which is no node`),
  ];
}
