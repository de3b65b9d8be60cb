export type Grade = 'again' | 'hard' | 'good' | 'easy';

export const grades: readonly Grade[] = ['again', 'hard', 'good', 'easy'];

/**
 * What FSRS stores about a card. `stability` is the number of days until the probability of recall falls to 0.9, and
 * `difficulty` goes from 1 to 10.
 */
export interface MemoryState {
  readonly stability: number;
  readonly difficulty: number;
}

/**
 * A model of how a learner forgets. Scheduling only uses this interface, so it does not depend on a particular model.
 */
export interface MemoryModel {
  /**
   * The state after a grade that comes `elapsedDays` after the last one (whole study days, never negative). Before the
   * first grade, `state` is `null`.
   */
  readonly next: (state: MemoryState | null, elapsedDays: number, grade: Grade) => MemoryState;
  /** Days (not rounded) until recall falls to `retention`, a probability. */
  readonly intervalDays: (state: MemoryState, retention: number) => number;
}
