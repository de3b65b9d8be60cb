/** Grades the card of an "in your own words" question, by how many of the model answer's points the learner covered. */
import type { Grade } from '#study/scheduling/memory.ts';

/** Covering every point is `good`, covering at least half is `hard`, and anything less is `again`. */
export function gradeCoveredPoints(coveredCount: number, pointCount: number): Grade {
  if (coveredCount === pointCount) return 'good';
  return coveredCount >= pointCount / 2 ? 'hard' : 'again';
}
