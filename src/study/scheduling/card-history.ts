import type { Grade } from './memory.ts';
import type { StudyDay } from './study-day.ts';

/** One of a card's past grades, and the card's stability after it. */
export interface PastGrade {
  readonly day: StudyDay;
  readonly grade: Grade;
  /** The number of days until the probability of recall falls to 0.9. */
  readonly stability: number;
}

/** The latest grades since the card was new, oldest first. */
export type CardHistory = readonly PastGrade[];
