/** Finds what a twin changes in its question's picture, so that the app can outline and describe those parts. */
import { isDeepStrictEqual } from 'node:util';
import { hashText } from '#base/random.ts';
import type { PictureDifference } from '#content/questions/item.ts';
import { getPicturePartId, getPartLists, type PicturePart } from '#content/figures/picture-changes.ts';
import type { StructuredPicture } from '#content/figures/picture.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { describeChangedCell, describeChangedPart } from './describe-part.ts';

interface PartChange {
  /** The IDs of the parts to outline, in the form that a tap target uses to refer to them. */
  readonly partIds: readonly string[];
  /** Descriptions of the part on each side. One of them is `undefined` if the part was added or removed. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/**
 * Returns the parts to outline, and a description of each side: `fact` for `first`, and `instead` for `second`. It also
 * returns a copy of `second` in which every part has an ID, because a part needs one to be outlined.
 */
export function comparePictures(
  first: StructuredPicture,
  second: StructuredPicture,
): { picture: StructuredPicture; difference: PictureDifference } {
  const before = withPartIds(first);
  const after = withPartIds(second);
  const changes = first.kind === second.kind ? findChanges(before, after) : [];
  const describeSide = (side: 'before' | 'after'): string =>
    changes.flatMap((change) => change[side] ?? []).join(';\n');
  const fact = describeSide('before');
  const instead = describeSide('after');
  // If parts were only added or removed, or something other than a part changed, the author's `meaning` describes it
  // better.
  const canDescribeChanges = fact !== '' && instead !== '' && fact !== instead;
  return {
    picture: after,
    difference: {
      parts: [...new Set(changes.flatMap(({ partIds }) => partIds))],
      ...(canDescribeChanges ? { fact, instead } : { fact: first.meaning, instead: second.meaning }),
    },
  };
}

/**
 * Gives each part without an ID one that's based on its content rather than its index, so that an insertion doesn't
 * make all the later parts look new.
 */
function withPartIds(picture: StructuredPicture): StructuredPicture {
  const lists = [...getPartLists(picture)].map(([listKey, parts]) => {
    const partsWithIds = parts.map((part, index) => {
      if (getPicturePartId(listKey, part) !== undefined) return part;
      const duplicateCount = parts.slice(0, index).filter((earlier) => isDeepStrictEqual(earlier, part)).length;
      return { ...part, id: `${listKey}-${hashText(canonicalJson(part))}-${duplicateCount}` };
    });
    return [listKey, partsWithIds] as const;
  });
  return { ...picture, ...Object.fromEntries(lists) };
}

/** Matches the parts of the two pictures by ID, and returns a change for each one that was added, removed or edited. */
function findChanges(before: StructuredPicture, after: StructuredPicture): readonly PartChange[] {
  const lists = new Set([...getPartLists(before).keys(), ...getPartLists(after).keys()]);
  // A log's column headings only number its cells, so changes to them are ignored.
  if (after.kind === 'logs') lists.delete('columns');
  return [...lists].flatMap((listKey) => {
    const oldParts = indexPartsById(before, listKey);
    const newParts = indexPartsById(after, listKey);
    return [...new Set([...oldParts.keys(), ...newParts.keys()])].flatMap((id): readonly PartChange[] => {
      const oldPart = oldParts.get(id);
      const newPart = newParts.get(id);
      if (isDeepStrictEqual(oldPart, newPart)) return [];
      const descriptions = {
        before: oldPart && describeChangedPart(before, listKey, oldPart, newPart),
        after: newPart && describeChangedPart(after, listKey, newPart, oldPart),
      };
      if (!oldPart || !newPart) return [{ partIds: newPart ? [id] : [], ...descriptions }];
      // Outline as little as possible: only the nodes that a zone gains, or only the cells that differ in a row.
      if (listKey === 'zones' && differsOnlyIn('nodes', oldPart, newPart)) {
        return [{ partIds: findAddedNodes(oldPart, newPart), ...descriptions }];
      }
      if (!isTableOrLogs(after) || !differsOnlyIn('cells', oldPart, newPart)) {
        return [{ partIds: [id], ...descriptions }];
      }
      const changedIndexes = findChangedCells(oldPart, newPart);
      // A cell's ID is `<row>.<column>`, where the column is its ID or else its one-based number.
      const getCellId = (index: number): string => `${id}.${after.columns?.[index]?.id ?? index + 1}`;
      if (after.kind === 'logs') return [{ partIds: changedIndexes.map(getCellId), ...descriptions }];
      return changedIndexes.map((index) => ({
        partIds: [getCellId(index)],
        before: describeChangedCell(before, oldPart, index),
        after: describeChangedCell(after, newPart, index),
      }));
    });
  });
}

const indexPartsById = (picture: StructuredPicture, listKey: string): ReadonlyMap<string, PicturePart> =>
  new Map((getPartLists(picture).get(listKey) ?? []).map((part) => [getPicturePartId(listKey, part) ?? '', part]));

const differsOnlyIn = (key: string, oldPart: PicturePart, newPart: PicturePart): boolean =>
  isDeepStrictEqual({ ...oldPart, [key]: null }, { ...newPart, [key]: null });

const findAddedNodes = (oldPart: PicturePart, newPart: PicturePart): readonly string[] =>
  (newPart['nodes'] as string[]).filter((id) => !(oldPart['nodes'] as string[]).includes(id));

function findChangedCells(oldPart: PicturePart, newPart: PicturePart): readonly number[] {
  const oldCells = oldPart['cells'] as unknown[];
  const newCells = newPart['cells'] as unknown[];
  const indexes = Array.from({ length: Math.max(oldCells.length, newCells.length) }, (_, index) => index);
  return indexes.filter((index) => !isDeepStrictEqual(oldCells[index], newCells[index]));
}
