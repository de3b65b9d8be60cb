/**
 * FSRS has the weights of an average learner, and due days are rounded and moved to quieter days. This file compares the
 * retention that was aimed at with what the learner really recalled, and corrects the aim by the difference.
 */

/** How often a card was missed when it was due, and how many misses its due days allowed for. */
export interface MissCounts {
  readonly real: number;
  readonly expected: number;
}

/** Everybody starts as if this many misses had been predicted correctly, so that one bad day changes little. */
const ASSUMED_MISSES = 5;

/** How many cards the learner has forgotten for each one that the due days allowed for. It starts at 1. */
export function computeForgettingRatio(cards: readonly { readonly misses: MissCounts }[]): number {
  let missed = ASSUMED_MISSES;
  let expected = ASSUMED_MISSES;
  for (const { misses } of cards) {
    missed += misses.real;
    expected += misses.expected;
  }
  // The limits keep intervals sensible for somebody who never presses Again, or always does. They also keep the
  // corrected retention within what a backup may contain.
  return Math.min(3, Math.max(0.8, missed / expected));
}

/** The retention to aim at, so that a learner with this `forgettingRatio` gets the desired one. */
export function adjustRetention(desired: number, forgetting: number): number {
  return Math.round(1000 - (1000 * (1 - desired)) / forgetting) / 1000;
}
