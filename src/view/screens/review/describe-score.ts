import { formatCount } from '#base/plural.ts';
import type { Grade } from '#study/scheduling/memory.ts';

/** Says how many cards the learner knew, given the first grade of each. */
export function describeReviewScore(grades: readonly Grade[]): string {
  const knownCount = grades.filter((grade) => grade !== 'again').length;
  if (knownCount === 0) return `You practised ${formatCount(grades.length, 'card')}`;
  if (knownCount < grades.length) return `You knew ${knownCount} of ${grades.length}`;
  return ['You knew it', 'You knew both'][knownCount - 1] ?? `You knew all ${knownCount}`;
}
