import type { MemoryState } from './memory.ts';

/** FSRS-6's published decay (weight w20). */
const DECAY = 0.1542;
/** Chosen so that the probability of recall is 0.9 after `stability` days. */
const CURVE_FACTOR = 0.9 ** (-1 / DECAY) - 1;

/**
 * Returns the probability of recall, from 0 to 1, `elapsedDays` after the last grade. This is FSRS-6's forgetting curve
 * with its published decay. We compute it ourselves so that screens that only display a card's memory don't load
 * ts-fsrs.
 */
export function recallProbability({ stability }: Pick<MemoryState, 'stability'>, elapsedDays: number): number {
  return (1 + (CURVE_FACTOR * elapsedDays) / stability) ** -DECAY;
}

/** Returns the unrounded number of days after which the probability of recall has fallen to `probability`. */
export const getDaysUntilRecall = ({ stability }: Pick<MemoryState, 'stability'>, probability: number): number =>
  (stability * (probability ** (-1 / DECAY) - 1)) / CURVE_FACTOR;
