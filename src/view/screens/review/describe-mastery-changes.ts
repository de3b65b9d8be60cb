import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { type ConceptMastery, computeMastery, countConcepts, findPart } from '#study/progress/mastery/mastery.ts';

/**
 * Names the concepts that a review has mastered, or returns '' if there are none.
 * `rememberedConcepts` are the ones whose Cards part was done before it.
 */
export function describeMasteryChanges(collection: Collection, rememberedConcepts: readonly string[]): string {
  const masteries = computeMastery(collection);
  const wasRemembered = ({ concept }: ConceptMastery): boolean => rememberedConcepts.includes(concept.id);
  const masteredNames = masteries
    .filter((mastery) => mastery.status === 'mastered' && findPart(mastery, 'cards') && !wasRemembered(mastery))
    .map(({ concept }) => concept.name);
  const total = `${countConcepts(masteries, 'mastered')} of ${formatCount(masteries.length, 'concept')}`;
  return masteredNames.length > 0 ? `You’ve now mastered ${formatList(masteredNames)}. That’s ${total}.` : '';
}
