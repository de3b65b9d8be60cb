/** Twins are two items with the same options, one changed fact and different answers. Together they are one situation. */
import type { Random } from '#base/random.ts';
import type { ItemMetadata } from '#content/questions/item.ts';

/** One item of each situation. Of two twins, it prefers the one that is not in `seenItemIds`, and otherwise draws lots. */
export function pickOnePerTwinPair<Asked extends ItemMetadata>(
  items: readonly Asked[],
  random: Random,
  seenItemIds: ReadonlySet<string> = new Set(),
): readonly Asked[] {
  const ids = new Set(items.map(({ id }) => id));
  const dropped = new Set<string>();
  for (const { id, twin } of items) {
    if (!twin || !ids.has(twin.id) || twin.id < id) continue;
    const keepsThis = seenItemIds.has(id) === seenItemIds.has(twin.id) ? random() < 0.5 : seenItemIds.has(twin.id);
    dropped.add(keepsThis ? twin.id : id);
  }
  return items.filter(({ id }) => !dropped.has(id));
}

/** The same one item of each situation every time, for counting. */
export const dedupeTwins = <Asked extends ItemMetadata>(items: readonly Asked[]): readonly Asked[] =>
  pickOnePerTwinPair(items, () => 0);

/** These ids, and those of their twins. */
export function addTwinIds(ids: Iterable<string>, items: readonly ItemMetadata[]): ReadonlySet<string> {
  const own = new Set(ids);
  return new Set([...own, ...items.flatMap(({ id, twin }) => (twin && own.has(id) ? twin.id : []))]);
}

/** A missed question returns as itself, because the key of its twin is often the very answer that was wrong. */
export const excludeTwinsOf = <Asked extends ItemMetadata>(
  missedIds: readonly string[],
  items: readonly Asked[],
): readonly Asked[] => items.filter(({ id, twin }) => !twin || !missedIds.includes(twin.id) || missedIds.includes(id));
