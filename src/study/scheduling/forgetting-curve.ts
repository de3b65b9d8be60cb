import type { MemoryState } from './memory.ts';

/** FSRS-6's published decay, its weight w20. */
const DECAY = 0.1542;
/** Chosen so that the probability of recall is 0.9 after `stability` days. */
const FACTOR = 0.9 ** (-1 / DECAY) - 1;

/**
 * The probability of recall, 0 to 1, `elapsedDays` after the last grade. This is FSRS-6's curve with its published
 * decay. We compute it ourselves, so that screens that only show a card's memory do not load ts-fsrs.
 */
export function recallProbability({ stability }: Pick<MemoryState, 'stability'>, elapsedDays: number): number {
  return (1 + (FACTOR * elapsedDays) / stability) ** -DECAY;
}
