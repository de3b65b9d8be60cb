import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';

/** Sums up today's answers to own-words prompts, or returns '' if there are none. */
export function describeExplanations({ deck, rows, today }: Collection): string {
  const prompts = deck.prompts.filter(({ id }) => rows.get(id)?.lastDay === today);
  if (prompts.length === 0) return '';
  const names = deck.masteryGoals.flatMap(({ id, name }) =>
    prompts.some(({ concept }) => concept === id) ? name : [],
  );
  // An answer from another version of the course may have missed points that this one doesn't have.
  const missedCount = prompts.flatMap(({ id, pointIds }) =>
    pointIds.filter((pointId) => rows.get(id)?.missedPoints?.includes(pointId)),
  ).length;
  const result = missedCount === 0 ? 'covered every point' : `left out ${formatCount(missedCount, 'point')}`;
  return `You explained ${formatList(names)}, and ${result}.`;
}
