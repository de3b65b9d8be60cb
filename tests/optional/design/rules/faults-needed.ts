import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { MAX_SEARCH_FAULTS } from '#optional/design/rules/faults.ts';
import type { FaultScope } from '#optional/design/rules/harm-finder.ts';

/**
 * Returns a lower bound on the number of faults that the harm takes, for comparing answers. If the search found
 * nothing, that's one more than its limit. If the answer omits the `zone` run, that scope counts the same as `servers`,
 * but as at least 2, because the lost zone alone wasn't enough.
 */
export function countFaultsNeeded({ servers, zone }: DesignAnswer, scope: FaultScope): number {
  const count = servers?.faults.length ?? MAX_SEARCH_FAULTS + 1;
  if (scope === 'servers' || count === 0) return count;
  return zone?.faults.length ?? Math.max(count, 2);
}
