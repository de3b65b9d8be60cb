import { formatCount } from '#base/plural.ts';
import type { Grade } from '#study/scheduling/memory.ts';

/** Says how many cards the learner knew, given the first grade of each. */
export function describeReviewScore(grades: readonly Grade[]): string {
  const known = grades.filter((grade) => grade !== 'again').length;
  if (known === 0) return `You practised ${formatCount(grades.length, 'card')}`;
  if (known < grades.length) return `You knew ${known} of ${grades.length}`;
  return ['You knew it', 'You knew both'][known - 1] ?? `You knew all ${known}`;
}
