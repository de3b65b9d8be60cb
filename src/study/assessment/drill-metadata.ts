/** Names and chooses drills without the code of the families, which screens load late because it is large. */
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';

/** The first level applies a rule once, and the last one has the case that experienced engineers get wrong. */
export const drillLevels = [1, 2, 3] as const;
export type DrillLevel = (typeof drillLevels)[number];

/** Makes the whole drill from its id and its place in the course. */
export type DrillFactory = (head: ItemMetadata, options?: DrillOptions) => Item;

export interface DrillOptions {
  /**
   * Set this if you've just picked the seed, and never for a stored id. Withdrawn questions are then skipped, so the
   * drill may get a later seed, and its own id is the one to store.
   */
  readonly isFresh?: boolean;
}

/** The id says everything that is needed to make the drill again. */
export const formatDrillId = ({ id }: Pick<DrillFamilySummary, 'id'>, level: DrillLevel, seed: number): string =>
  `${id}/${level}/${seed}`;

export function buildDrillMetadata(family: DrillFamilySummary, level: DrillLevel, seed: number): ItemMetadata {
  const { objective, concept, teaches, idea, cards } = family;
  return { id: formatDrillId(family, level, seed), objective, concept, teaches, idea, card: cards[0] };
}

/** Returns `undefined` if the id does not name a drill of one of these families. */
export function parseDrillId<Known extends { readonly id: string }>(id: string, families: readonly Known[]) {
  const [, name, digit, seed] = /^(.+)\/(\d)\/(0|[1-9]\d{0,9})$/.exec(id) ?? [];
  const family = families.find((each) => each.id === name);
  const level = drillLevels.find((each) => each === Number(digit));
  return family && level && { family, level, seed: Number(seed) };
}

/**
 * An easy drill about what a learner has missed: of the same family, or else on the same card, paragraph or concept.
 * It needs no extra step that the missed question did not need.
 */
export function findDrillAfterMiss(
  missed: ItemMetadata,
  all: readonly DrillFamilySummary[],
  seed: number,
): ItemMetadata | undefined {
  const families = all.filter(({ extraStep, teaches }) => extraStep === undefined || teaches === missed.teaches);
  const onCard = parseDrillId(missed.id, families)?.family ?? families.find(({ cards }) => cards.includes(missed.card));
  if (onCard) return { ...buildDrillMetadata(onCard, 1, seed), card: missed.card };
  const related =
    families.find(({ teaches }) => teaches === missed.teaches) ??
    families.find(({ concept }) => concept === missed.concept);
  return related && buildDrillMetadata(related, 1, seed);
}
