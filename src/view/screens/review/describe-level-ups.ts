import { formatList } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { computeConceptLevels, strengths } from '#study/progress/memory/concept-level.ts';
import { strengthLabels } from '#view/features/memory/memory-labels.ts';

/**
 * Returns a sentence for each level that key concepts have risen to since the cards were in the state of `earlierRows`,
 * such as "Latency and Raft are now Strong." A fading concept is left out, because other screens don't show its level.
 */
export function describeLevelUps(collection: Collection, earlierRows: Collection['rows']): readonly string[] {
  const levels = computeConceptLevels(collection);
  const earlierLevels = computeConceptLevels({ ...collection, rows: earlierRows });
  return strengths.flatMap((strength, rank) => {
    const names = collection.deck.concepts
      .filter(({ id }) => levels.get(id)?.strength === strength && !levels.get(id)?.isFading)
      .filter(({ id }) => strengths.indexOf(earlierLevels.get(id)?.strength ?? 'learning') < rank)
      .map(({ name }) => name);
    if (names.length === 0) return [];
    return `${formatList(names)} ${names.length === 1 ? 'is' : 'are'} now ${strengthLabels[strength]}.`;
  });
}
