import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { type ConceptMastery, computeMastery, countConcepts, findPart } from '#study/progress/mastery/mastery.ts';

/**
 * Names the concepts that have been mastered since the cards were in the state of `earlierRows`, and those whose Cards
 * part has reopened. Returns '' if there are none.
 */
export function describeMasteryChanges(collection: Collection, earlierRows: Collection['rows']): string {
  const earlier = computeMastery({ ...collection, rows: earlierRows });
  const current = computeMastery(collection);
  const masteredNames = current
    .filter(({ status }, index) => status === 'mastered' && earlier[index]?.status !== 'mastered')
    .map(({ concept }) => concept.name);
  const total = `${countConcepts(current, 'mastered')} of ${formatCount(current.length, 'key concept')}`;
  const gain = masteredNames.length > 0 ? `You’ve now mastered ${formatList(masteredNames)}. That’s ${total}.` : '';
  return [gain, ...current.map((mastery, index) => describeSlip(mastery, earlier[index]))].filter(Boolean).join(' ');
}

function describeSlip(mastery: ConceptMastery, earlier: ConceptMastery | undefined): string {
  const cards = findPart(mastery, 'cards');
  if (!earlier || !findPart(earlier, 'cards')?.isDone || !cards || cards.isDone) return '';
  const change = earlier.status === 'mastered' ? 'is no longer mastered' : 'has slipped';
  return `${mastery.concept.name} ${change}: you remember ${cards.rememberedCount} of its ${formatCount(cards.cardCount, 'card')}, and need ${cards.neededCount}.`;
}
