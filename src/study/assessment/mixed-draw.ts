/** Chooses the questions of *Mixed five*, which practises what the learner has read in different sections. */
import { createRandom, shuffle } from '#base/random.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { getOpeningWords } from './openings.ts';
import { pickOnePerTwinPair, addTwinIds } from './twins.ts';

const MIXED_ITEMS = 5;
/** A draw can end in a dead end, where all that is left is on the same concept. So we try some others. */
const DRAWS = 20;

export const getItemSectionId = ({ teaches }: Pick<ItemMetadata, 'teaches'>): string => teaches.split('#')[0] ?? '';

/**
 * Draws five items, or fewer if there are not enough. Two items in a row never open alike, are on different concepts unless
 * there is only one, and come from different sections if possible. It never has both of two twins.
 * Items in `seenItemIds` and their twins are only used if there are not enough others. Up to two of
 * the five are taken from `drills`.
 */
export function drawMixedItems(
  items: readonly ItemMetadata[],
  seed: number,
  seenItemIds: ReadonlySet<string>,
  drills: readonly ItemMetadata[] = [],
  promptOf: (item: ItemMetadata) => string = ({ id }) => id,
): readonly ItemMetadata[] {
  const random = createRandom(seed);
  const offered = pickOnePerTwinPair(items, random, seenItemIds);
  const seenIds = addTwinIds(seenItemIds, items);
  const unseen = offered.filter(({ id }) => !seenIds.has(id));
  const seen = offered.filter(({ id }) => seenIds.has(id));
  const hasOneConcept = new Set([...items, ...drills].map(({ concept }) => concept)).size === 1;
  let longest: readonly ItemMetadata[] = [];
  for (const others of [[], seen]) {
    for (let draw = 0; draw < DRAWS && longest.length < MIXED_ITEMS; draw++) {
      const written = [...shuffle(unseen, random), ...shuffle(others, random)];
      const drawn = mix(written, shuffle(drills, random), promptOf, hasOneConcept);
      if (drawn.length > longest.length) longest = drawn;
    }
  }
  return longest;
}

function mix(
  written: readonly ItemMetadata[],
  drills: readonly ItemMetadata[],
  promptOf: (item: ItemMetadata) => string,
  hasOneConcept: boolean,
): readonly ItemMetadata[] {
  const mixed: ItemMetadata[] = [];
  while (mixed.length < MIXED_ITEMS) {
    const last = mixed.at(-1);
    const fits = (item: ItemMetadata) => !mixed.includes(item) && (hasOneConcept || item.concept !== last?.concept);
    // The second and the fourth question are drills. If none fits there, the next question makes up for it.
    const isDrillDue = mixed.filter((item) => drills.includes(item)).length < Math.ceil(mixed.length / 2);
    const fitting = (isDrillDue && drills.some(fits) ? drills : written).filter(fits);
    const sections = new Set(mixed.map(getItemSectionId));
    // Making a drill takes time, so we only look at the opening of a question that is about to be chosen.
    const opensAnew = (item: ItemMetadata) =>
      !last || getOpeningWords(promptOf(item)) !== getOpeningWords(promptOf(last));
    const next =
      fitting.find((item) => !sections.has(getItemSectionId(item)) && opensAnew(item)) ?? fitting.find(opensAnew);
    if (next === undefined) break;
    mixed.push(next);
  }
  return mixed;
}
