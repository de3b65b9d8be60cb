/**
 * Chooses the questions of the check at the end of a module. Each attempt gets a new selection, which depends only on
 * its seed.
 */
import { createRandom, shuffle, type Random } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { ITEMS_PER_CHECK, CHECK_ITEMS_PER_OBJECTIVE } from './check-size.ts';
import { selectMainStepItems } from './main-items.ts';
import { getItemSectionId } from './mixed-draw.ts';
import { pickOnePerTwinPair, addTwinIds } from './twins.ts';

const MOST_DRILLS = 2;
/** The drills can take all the places in which a key concept could be asked, and then we draw again. */
const MOST_DRAWS = 40;
/** By this factor, for each item of the same section or drill of the same objective that the check already has. */
const LESS_LIKELY = 5;

interface Bank<Drawn> {
  readonly items: readonly Drawn[];
  readonly extraSteps?: CheckBank['extraSteps'];
  readonly objectives: readonly { readonly id: string }[];
  readonly keyConcepts: CheckBank['keyConcepts'];
}

/**
 * Draws ten items, with at least two for each objective and one on each key concept. `drills` has one drill of each
 * family, and two of them are among the ten. Items in `seenItemIds` (those of the last attempts) are only used
 * if there are not enough others, and neither are their twins, whose answers a miss has shown. It never has both of two
 * twins. It asks nothing that an extra step teaches. If the bank is too small, the check is shorter.
 */
export function drawCheckItems<Drawn extends ItemMetadata>(
  bank: Bank<Drawn>,
  seed: number,
  seenItemIds: ReadonlySet<string> = new Set(),
  drills: readonly Drawn[] = [],
): readonly Drawn[] {
  const random = createRandom(seed);
  const offered = { ...bank, items: pickOnePerTwinPair(selectMainStepItems(bank), random, seenItemIds) };
  const seen = addTwinIds(seenItemIds, bank.items);
  const drawOnce = () => filled(drawDrills(drills, random), offered, seen, random);
  let check = drawOnce();
  for (let draw = 1; draw < MOST_DRAWS && !check.hasKeyConcepts; draw++) check = drawOnce();
  return shuffle(check.drawn, random);
}

/** Any families, though two for the same objective are less likely, because they leave no place for its written items. */
function drawDrills<Drawn extends ItemMetadata>(drills: readonly Drawn[], random: Random): readonly Drawn[] {
  const order = shuffle(drills, random);
  return order
    .map((drill) => ({ drill, before: order.filter(({ objective }) => objective === drill.objective).indexOf(drill) }))
    .map(({ drill, before }) => ({ drill, lot: lotAfter(before, random) }))
    .sort((one, other) => one.lot - other.lot)
    .slice(0, MOST_DRILLS)
    .map(({ drill }) => drill);
}

/**
 * The lowest lot is drawn first. What resembles earlier questions only gets less likely, because some items would never
 * come if they had to wait for all others.
 */
const lotAfter = (alike: number, random: Random): number => -Math.log(1 - random()) * LESS_LIKELY ** alike;

/** Adds written items to the drills: first for the key concepts, then for the objectives, and then any others. */
function filled<Drawn extends ItemMetadata>(
  drills: readonly Drawn[],
  { items, objectives, keyConcepts }: Bank<Drawn>,
  seenItemIds: ReadonlySet<string>,
  random: Random,
): { readonly drawn: readonly Drawn[]; readonly hasKeyConcepts: boolean } {
  const drawn = [...drills];
  const countOf = (isAlike: (other: Drawn) => boolean) => drawn.filter(isAlike).length;
  const hasRoom = (item: Drawn) => countOf(({ objective }) => objective === item.objective) < CHECK_ITEMS_PER_OBJECTIVE;
  const isKey = (concept: string) => keyConcepts.some(({ id }) => id === concept);
  const isAsked = ({ id, drilled }: Bank<Drawn>['keyConcepts'][number]) =>
    drawn.some(({ concept }) => concept === id) || drills.some(({ concept }) => drilled.includes(concept));
  const repeats = (item: Drawn, other: Drawn) =>
    item.card === other.card ||
    (item.objective === other.objective && item.concept === other.concept && isKey(item.concept));
  const addOneOf = (isWanted: (item: Drawn) => boolean) => {
    const offered = items.filter((item) => isWanted(item) && !drawn.includes(item));
    // Otherwise, a section with few items would seldom be asked about at all.
    const crowdOf = (item: Drawn) => Math.sqrt(items.filter((other) => inOneSection(item, other)).length);
    const [best] = offered
      .map((item) => ({
        item,
        seen: Number(seenItemIds.has(item.id)),
        repeated: countOf((other) => !drills.includes(other) && repeats(item, other)),
        lot:
          crowdOf(item) *
          lotAfter(
            countOf((other) => inOneSection(item, other)),
            random,
          ),
      }))
      .sort((one, other) => one.seen - other.seen || one.repeated - other.repeated || one.lot - other.lot);
    if (best) drawn.push(best.item);
  };
  for (const key of shuffle(keyConcepts, random)) {
    if (!isAsked(key)) addOneOf((item) => item.concept === key.id && hasRoom(item));
  }
  for (let place = 0; place < CHECK_ITEMS_PER_OBJECTIVE; place++) {
    for (const { id } of shuffle(objectives, random)) addOneOf((item) => item.objective === id && hasRoom(item));
  }
  for (let count = drawn.length; count < ITEMS_PER_CHECK; count++) addOneOf(() => true);
  return { drawn: drawn.slice(0, ITEMS_PER_CHECK), hasKeyConcepts: keyConcepts.every(isAsked) };
}

const inOneSection = (one: ItemMetadata, other: ItemMetadata): boolean =>
  getItemSectionId(one) === getItemSectionId(other);

/** Whether two items ask for the same fact, because they share a card or a paragraph. */
export const testsSameFact = (one: ItemMetadata, other: ItemMetadata): boolean =>
  one.card === other.card || one.teaches === other.teaches;

/**
 * Finds another item, which is not scored, to practise what the learner missed. It prefers one on the same card, then
 * on the same paragraph, then on the same concept. An objective would be too broad: one of them covers both vector
 * clocks and the caches of Kubernetes.
 */
export function findRelatedItem(
  item: Item,
  bank: readonly Item[],
  seed: number,
  exclude: ReadonlySet<string>,
): Item | undefined {
  const others = bank.filter(({ id }) => id !== item.id && !exclude.has(id));
  const order = shuffle(others, createRandom(seed));
  return (
    order.find(({ card }) => card === item.card) ??
    order.find(({ teaches }) => teaches === item.teaches) ??
    order.find(({ concept }) => concept === item.concept)
  );
}
