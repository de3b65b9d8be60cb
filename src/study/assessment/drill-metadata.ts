/** Identifies and chooses drills without importing the drill families, whose code is large and is loaded lazily. */
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';

/**
 * The difficulty levels. A level 1 drill applies a rule once, and a level 3 drill has the case that experienced
 * engineers get wrong.
 */
export const drillLevels = [1, 2, 3] as const;
export type DrillLevel = (typeof drillLevels)[number];

/** Generates the full drill from its metadata: its ID and its position in the course. */
export type DrillFactory = (metadata: ItemMetadata, options?: DrillOptions) => Item;

export interface DrillOptions {
  /**
   * Set this if you've just picked the seed, and never for a stored ID. Withdrawn questions are then skipped, so the
   * drill may get a later seed. Store the ID of the drill that's returned.
   */
  readonly isFresh?: boolean;
}

/** The ID, `<family>/<level>/<seed>`, contains everything that's needed to regenerate the drill. */
export const formatDrillId = ({ id }: Pick<DrillFamilySummary, 'id'>, level: DrillLevel, seed: number): string =>
  `${id}/${level}/${seed}`;

export function buildDrillMetadata(family: DrillFamilySummary, level: DrillLevel, seed: number): ItemMetadata {
  const { objective, concept, teaches, idea, cards } = family;
  return { id: formatDrillId(family, level, seed), objective, concept, teaches, idea, card: cards[0] };
}

/**
 * Splits a drill's ID into its family, level and seed. Returns `undefined` unless it's a drill from one of `families`.
 */
export function parseDrillId<Family extends { readonly id: string }>(id: string, families: readonly Family[]) {
  const [, familyId, levelDigit, seed] = /^(.+)\/(\d)\/(0|[1-9]\d{0,9})$/.exec(id) ?? [];
  const family = families.find((candidate) => candidate.id === familyId);
  const level = drillLevels.find((candidate) => candidate === Number(levelDigit));
  return family && level && { family, level, seed: Number(seed) };
}

/**
 * Finds a level 1 drill on what the learner missed: from the same family, or else on the same card, paragraph or
 * concept. The drill never relies on an extra step, unless the missed question relied on the same one.
 */
export function findDrillAfterMiss(
  missedItem: ItemMetadata,
  allFamilies: readonly DrillFamilySummary[],
  seed: number,
): ItemMetadata | undefined {
  const families = allFamilies.filter(
    ({ extraStep, teaches }) => extraStep === undefined || teaches === missedItem.teaches,
  );
  const closestFamily =
    parseDrillId(missedItem.id, families)?.family ?? families.find(({ cards }) => cards.includes(missedItem.card));
  // This family drills the missed fact itself, so the drill keeps the missed item's card.
  if (closestFamily) return { ...buildDrillMetadata(closestFamily, 1, seed), card: missedItem.card };
  const relatedFamily =
    families.find(({ teaches }) => teaches === missedItem.teaches) ??
    families.find(({ concept }) => concept === missedItem.concept);
  return relatedFamily && buildDrillMetadata(relatedFamily, 1, seed);
}
