import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { MasteryGoal } from '#content/compiled.ts';
import { CASE_MINUTES } from '#study/assessment/cases/case-record.ts';
import type { Collection } from '#study/planner/collection.ts';
import { PICKED_REVIEW_MINUTES, findIdeasPractice } from '#study/planner/picked-review.ts';
import type { WeakIdea } from '#study/planner/weak-ideas.ts';
import { getPickedReviewPath } from '#device/services/cards/picked-review-url.ts';
import { getCaseRetryPath } from '#view/features/cases/case-links.ts';

/** For example, "Raft: missed 2 questions and a card". */
export function describeEvidence(collection: Collection, idea: WeakIdea): string {
  const { misses } = idea;
  const counts = (['question', 'case', 'card'] as const).flatMap((kind) => {
    const count = misses.filter((miss) => miss.kind === kind).length;
    if (count === 0) return [];
    return count === 1 ? `a ${kind}` : formatCount(count, kind);
  });
  const isRepeated = misses.length === 1 && misses.some(({ times }) => times > 1);
  const evidence = `missed ${formatList(counts)}${isRepeated ? ' more than once' : ''}`;
  const concept = findKeyConcept(collection, idea);
  return concept ? `${concept.name}: ${evidence}` : capitalise(evidence);
}

/** Returns a concept whose lesson has the section. If several do, or none, it's the one with most of the misses. */
function findKeyConcept({ deck, cards }: Collection, { section, misses }: WeakIdea): MasteryGoal | undefined {
  const countMisses = (concept: MasteryGoal): number =>
    misses.filter(({ id }) => cards.get(id)?.keyConcept === concept.id).length;
  const taught = deck.masteryGoals.filter(({ lesson }) => lesson.includes(section.id));
  const candidates = taught.length > 0 ? taught : deck.masteryGoals.filter((concept) => countMisses(concept) > 0);
  return candidates.sort((a, b) => countMisses(b) - countMisses(a))[0];
}

/** It leads to the section's start, because a link to a step would show that step's answer instead of asking. */
export const getIdeaPath = ({ module, section }: WeakIdea): string => `/learn/${module.id}/${section.id}/`;

interface PracticeLink {
  readonly label: string;
  readonly path: string;
  readonly minutes: number;
}

/** Returns `undefined` if the ideas have nothing to practise until tomorrow. */
export function getIdeasPracticeLink(
  collection: Collection,
  ideas: readonly WeakIdea[],
  from: 'today' | 'progress',
): PracticeLink | undefined {
  const practice = findIdeasPractice(collection, ideas);
  if (!practice) return undefined;
  if ('caseId' in practice) {
    return { label: 'Retry a case', path: getCaseRetryPath(practice.caseId), minutes: CASE_MINUTES };
  }
  return {
    label: ideas.length === 1 ? 'Review it' : 'Review them',
    path: getPickedReviewPath({ cards: practice.cards, ideas: ideas.map(({ section }) => section.id), from }),
    minutes: PICKED_REVIEW_MINUTES,
  };
}
