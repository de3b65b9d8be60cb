export type Grade = 'again' | 'hard' | 'good' | 'easy';

export const grades: readonly Grade[] = ['again', 'hard', 'good', 'easy'];

/**
 * The state that FSRS keeps for a card. `stability` is the number of days until the probability of recall falls to 0.9,
 * and `difficulty` ranges from 1 to 10.
 */
export interface MemoryState {
  readonly stability: number;
  readonly difficulty: number;
}

/**
 * A model of how a learner forgets. Scheduling only uses this interface, so it isn't tied to a particular algorithm.
 */
export interface MemoryModel {
  /**
   * Returns the state after a grade given `elapsedDays` after the previous one (whole study days, never negative).
   * `state` is `null` for the first grade.
   */
  readonly next: (state: MemoryState | null, elapsedDays: number, grade: Grade) => MemoryState;
  /** Returns the unrounded number of days until the probability of recall falls to `retention`. */
  readonly intervalDays: (state: MemoryState, retention: number) => number;
}
