/**
 * FSRS's weights describe an average learner, and our due days are rounded and moved to quieter days. To compensate,
 * this file compares the target retention with what the learner actually recalled, and adjusts the target by the
 * difference.
 */

/** How many times a card was missed when it was due, and how many misses its target retention predicted. */
export interface MissCounts {
  readonly real: number;
  readonly expected: number;
}

/**
 * A prior: every learner starts as if this many misses had been predicted correctly, so that one bad day has little
 * effect.
 */
const PRIOR_MISSES = 5;

/**
 * Returns the ratio of the learner's actual misses to their expected misses. It starts at 1, and stays between 0.8 and
 * 3.
 */
export function computeForgettingRatio(cards: readonly { readonly misses: MissCounts }[]): number {
  let actualMisses = PRIOR_MISSES;
  let expectedMisses = PRIOR_MISSES;
  for (const { misses } of cards) {
    actualMisses += misses.real;
    expectedMisses += misses.expected;
  }
  // Clamping keeps the intervals sensible for a learner who never presses Again, or always does. It also keeps the
  // adjusted retention within the range that a backup may contain.
  return Math.min(3, Math.max(0.8, actualMisses / expectedMisses));
}

/**
 * Returns the retention to schedule for, so that a learner with this forgetting ratio achieves the desired retention.
 * It's rounded to three decimal places.
 */
export function adjustRetention(desiredRetention: number, forgettingRatio: number): number {
  return Math.round(1000 - (1000 * (1 - desiredRetention)) / forgettingRatio) / 1000;
}
