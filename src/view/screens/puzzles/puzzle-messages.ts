/** Text that the puzzle screen uses in more than one place. */
import { formatLargeCount } from '#view/figures/proof/proof-text.ts';
import type { ProofOutcome } from '#device/services/simulation/search-service.ts';

/** The simulator's simplifications, which apply to every puzzle. */
export const SIMULATOR_CAVEAT =
  'This is a model of the real system. Its network never corrupts a message, a machine never stops in the middle of a step, and disks keep what was saved unless the round says otherwise.';

/**
 * Describes how a proof on this device ended. `stateCount` is how many states had been searched, and is only used if
 * the player stopped it. `targetLabel` names what the search looks for, such as "the goal".
 */
export function describeProofOutcome(outcome: ProofOutcome, stateCount: number, targetLabel: string): string {
  switch (outcome.kind) {
    case 'impossible':
      return `Your device checked all ${formatLargeCount(outcome.states, 'position')}, and ${targetLabel} isn’t among them.`;
    case 'possible':
      return `Your device also found a shortest solution. It takes ${formatLargeCount(outcome.moves.length, 'move')}.`;
    case 'unknown':
      return `Your device gave up after ${formatLargeCount(outcome.states, 'position')}.`;
    case 'stopped':
      return `You stopped the solver after ${formatLargeCount(stateCount, 'position')}.`;
    case 'failed':
      return outcome.why;
  }
}
