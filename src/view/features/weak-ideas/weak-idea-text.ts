import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import { groupBy } from '#base/group-by.ts';
import { formatCount } from '#base/plural.ts';
import { CASE_MINUTES } from '#study/assessment/cases/case-record.ts';
import type { Collection } from '#study/planner/collection.ts';
import { PICKED_REVIEW_MINUTES, findIdeasPractice } from '#study/planner/picked-review.ts';
import type { WeakIdea } from '#study/planner/weak-ideas.ts';
import { getPickedReviewPath } from '#device/services/cards/picked-review-url.ts';
import { getCaseRetryPath } from '#view/features/cases/case-links.ts';

/** For example, "Fencing token: you missed 2 questions and a card." It starts with the term that was missed most. */
export function describeEvidence({ deck, cards }: Collection, { misses }: WeakIdea): string {
  const counts = (['question', 'case', 'card'] as const).flatMap((kind) => {
    const count = misses.filter((miss) => miss.kind === kind).length;
    if (count === 0) return [];
    return count === 1 ? `a ${kind}` : formatCount(count, kind);
  });
  const isRepeated = misses.some(({ times }) => times > 1);
  const repeats = misses.length === 1 ? ' more than once' : ', some more than once';
  const evidence = `you missed ${formatList(counts)}${isRepeated ? repeats : ''}.`;
  const missesByTerm = groupBy(
    misses.filter(({ kind }) => kind !== 'case'),
    ({ id }) => cards.get(id)?.concept,
  );
  const [termId] = [...missesByTerm].sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  const term = deck.concepts.find(({ id }) => id === termId)?.name;
  return term ? `${term}: ${evidence}` : capitalise(evidence);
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
    label: ideas.length === 1 ? 'Practise it' : 'Practise them',
    path: getPickedReviewPath({ cards: practice.cards, ideas: ideas.map(({ section }) => section.id), from }),
    minutes: PICKED_REVIEW_MINUTES,
  };
}
