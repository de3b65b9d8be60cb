/** Describes the result of a search. */
import { pluralise } from '#base/plural.ts';
import type { SearchOutcome } from '#device/services/simulation/search-service.ts';
import type { StoredAnswer } from './stored-answer.ts';

export const formatLargeCount = (count: number, noun: string): string =>
  `${count.toLocaleString('en-GB')} ${pluralise(count, noun)}`;

/** Answers the figure's question in one sentence. `ProofPanel` explains separately how the search found the answer. */
export function describeSearchOutcome(outcome: SearchOutcome | StoredAnswer): string {
  switch (outcome.kind) {
    case 'holds':
      if ('isNarrower' in outcome && outcome.isNarrower) {
        return 'No, not in any of the orders that were tried, although the solver had tighter limits than this run.';
      }
      return outcome.hasFewerFaults
        ? 'Not settled: it never happens with fewer faults than in this run, but with all of them there are too many orders to try here.'
        : 'No, not in any of the orders that were tried.';
    case 'found':
      return outcome.moves.length === 0
        ? 'Yes, right from the start.'
        : `Yes, and the shortest sequence takes ${formatLargeCount(outcome.moves.length, 'step')}.`;
    case 'unknown':
      return 'Not settled: there are too many orders to try here.';
    case 'stopped':
      return 'Not settled: you stopped the solver.';
    case 'failed':
      return outcome.why;
  }
}
