/** Chooses the questions of *Mixed five*, which practises what the learner has read in different sections. */
import { randomFrom, shuffled } from '#base/random.ts';
import type { ItemHead } from '#content/questions/item.ts';
import { openingOf } from './openings.ts';
import { oneOfEachTwin, withTwinIds } from './twins.ts';

const MIXED_ITEMS = 5;
/** A draw can end in a dead end, where all that is left is on the same concept. So we try some others. */
const DRAWS = 20;

export const sectionOfItem = ({ teaches }: Pick<ItemHead, 'teaches'>): string => teaches.split('#')[0] ?? '';

/**
 * Draws five items, or fewer if there are not enough. Two items in a row never open alike, are on different concepts unless
 * there is only one, and come from different sections if possible. It never has both of two twins.
 * Items in `seenItemIds` and their twins are only used if there are not enough others. Up to two of
 * the five are taken from `drills`.
 */
export function drawMixed(
  items: readonly ItemHead[],
  seed: number,
  seenItemIds: ReadonlySet<string>,
  drills: readonly ItemHead[] = [],
  promptOf: (item: ItemHead) => string = ({ id }) => id,
): readonly ItemHead[] {
  const random = randomFrom(seed);
  const offered = oneOfEachTwin(items, random, seenItemIds);
  const seenIds = withTwinIds(seenItemIds, items);
  const unseen = offered.filter(({ id }) => !seenIds.has(id));
  const seen = offered.filter(({ id }) => seenIds.has(id));
  const hasOneConcept = new Set([...items, ...drills].map(({ concept }) => concept)).size === 1;
  let longest: readonly ItemHead[] = [];
  for (const others of [[], seen]) {
    for (let draw = 0; draw < DRAWS && longest.length < MIXED_ITEMS; draw++) {
      const written = [...shuffled(unseen, random), ...shuffled(others, random)];
      const drawn = mix(written, shuffled(drills, random), promptOf, hasOneConcept);
      if (drawn.length > longest.length) longest = drawn;
    }
  }
  return longest;
}

function mix(
  written: readonly ItemHead[],
  drills: readonly ItemHead[],
  promptOf: (item: ItemHead) => string,
  hasOneConcept: boolean,
): readonly ItemHead[] {
  const mixed: ItemHead[] = [];
  while (mixed.length < MIXED_ITEMS) {
    const last = mixed.at(-1);
    const fits = (item: ItemHead) => !mixed.includes(item) && (hasOneConcept || item.concept !== last?.concept);
    // The second and the fourth question are drills. If none fits there, the next question makes up for it.
    const isDrillDue = mixed.filter((item) => drills.includes(item)).length < Math.ceil(mixed.length / 2);
    const fitting = (isDrillDue && drills.some(fits) ? drills : written).filter(fits);
    const sections = new Set(mixed.map(sectionOfItem));
    // Making a drill takes time, so we only look at the opening of a question that is about to be chosen.
    const opensAnew = (item: ItemHead) => !last || openingOf(promptOf(item)) !== openingOf(promptOf(last));
    const next =
      fitting.find((item) => !sections.has(sectionOfItem(item)) && opensAnew(item)) ?? fitting.find(opensAnew);
    if (next === undefined) break;
    mixed.push(next);
  }
  return mixed;
}
