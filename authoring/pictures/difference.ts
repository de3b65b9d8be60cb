/** Finds what a twin changes in the picture of its question, so that the app can outline those parts and name them. */
import { isDeepStrictEqual } from 'node:util';
import { hashText } from '#base/random.ts';
import type { PictureDifference } from '#content/questions/item.ts';
import { getPicturePartId, getPartLists, type PicturePart } from '#content/figures/picture-changes.ts';
import type { Picture } from '#content/figures/picture.ts';
import { isTableOrLogs } from '#view/figures/pictures/lay-out-picture.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { describeChangedCell, describeChangedPart } from './describe-part.ts';

interface Change {
  /** The names under which a target finds the parts. */
  readonly parts: readonly string[];
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Returns `second` too, because a part needs an id before it can be outlined. */
export function comparePictures(first: Picture, second: Picture): { picture: Picture; difference: PictureDifference } {
  const before = withIds(first);
  const after = withIds(second);
  const changes = first.kind === second.kind ? changesBetween(before, after) : [];
  const words = (side: 'before' | 'after'): string => changes.flatMap((change) => change[side] ?? []).join(';\n');
  const fact = words('before');
  const instead = words('after');
  // If parts were only added or removed, or something else has changed, the author's descriptions say it better.
  const isNamed = fact !== '' && instead !== '' && fact !== instead;
  return {
    picture: after,
    difference: {
      parts: [...new Set(changes.flatMap(({ parts }) => parts))],
      ...(isNamed ? { fact, instead } : { fact: first.meaning, instead: second.meaning }),
    },
  };
}

/** A part without an id is named after what it shows, so that an insertion does not make all later parts look new. */
function withIds(picture: Picture): Picture {
  const lists = [...getPartLists(picture)].map(([list, parts]) => {
    const named = parts.map((part, index) => {
      if (getPicturePartId(list, part) !== undefined) return part;
      const repeats = parts.slice(0, index).filter((earlier) => isDeepStrictEqual(earlier, part)).length;
      return { ...part, id: `${list}-${hashText(canonicalJson(part))}-${repeats}` };
    });
    return [list, named] as const;
  });
  return { ...picture, ...Object.fromEntries(lists) };
}

function changesBetween(before: Picture, after: Picture): readonly Change[] {
  const lists = new Set([...getPartLists(before).keys(), ...getPartLists(after).keys()]);
  // The headings of a log only number its cells.
  if (after.kind === 'logs') lists.delete('columns');
  return [...lists].flatMap((list) => {
    const olds = partsById(before, list);
    const news = partsById(after, list);
    return [...new Set([...olds.keys(), ...news.keys()])].flatMap((id): readonly Change[] => {
      const old = olds.get(id);
      const now = news.get(id);
      if (isDeepStrictEqual(old, now)) return [];
      const words = {
        before: old && describeChangedPart(before, list, old, now),
        after: now && describeChangedPart(after, list, now, old),
      };
      if (!old || !now) return [{ parts: now ? [id] : [], ...words }];
      if (list === 'zones' && differsOnlyIn('nodes', old, now)) return [{ parts: newMembers(old, now), ...words }];
      if (!isTableOrLogs(after) || !differsOnlyIn('cells', old, now)) return [{ parts: [id], ...words }];
      const cells = changedCells(old, now);
      const nameOf = (index: number): string => `${id}.${after.columns?.[index]?.id ?? index + 1}`;
      if (after.kind === 'logs') return [{ parts: cells.map(nameOf), ...words }];
      return cells.map((index) => ({
        parts: [nameOf(index)],
        before: describeChangedCell(before, old, index),
        after: describeChangedCell(after, now, index),
      }));
    });
  });
}

const partsById = (picture: Picture, list: string): ReadonlyMap<string, PicturePart> =>
  new Map((getPartLists(picture).get(list) ?? []).map((part) => [getPicturePartId(list, part) ?? '', part]));

const differsOnlyIn = (key: string, old: PicturePart, now: PicturePart): boolean =>
  isDeepStrictEqual({ ...old, [key]: null }, { ...now, [key]: null });

const newMembers = (old: PicturePart, now: PicturePart): readonly string[] =>
  (now['nodes'] as string[]).filter((id) => !(old['nodes'] as string[]).includes(id));

function changedCells(old: PicturePart, now: PicturePart): readonly number[] {
  const olds = old['cells'] as unknown[];
  const news = now['cells'] as unknown[];
  const indexes = Array.from({ length: Math.max(olds.length, news.length) }, (_, index) => index);
  return indexes.filter((index) => !isDeepStrictEqual(olds[index], news[index]));
}
