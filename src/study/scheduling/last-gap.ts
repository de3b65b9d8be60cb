/**
 * Remembers a card's memory before its last long pause. A clock that jumps ahead looks like such a pause, and recalling a
 * card after it earns a long interval. If the clock later returns to a day within the pause, the pause never happened.
 */
import type { MemoryState } from './memory.ts';
import type { StudyDay } from './study-day.ts';

/** The time between two grades of a card. */
export interface ReviewGap {
  readonly from: StudyDay;
  readonly to: StudyDay;
  /** The memory after the grade on `from`. */
  readonly memory: MemoryState;
}

/** A shorter jump cannot be told from a journey across the date line. */
const SHORTEST_DAYS = 3;
/** A gap of this length replaces even a longer one. Shorter gaps do not, because a clock can stay wrong for a while. */
const LONG_DAYS = 7;

export const isInGap = ({ from, to }: ReviewGap, day: StudyDay): boolean => from <= day && day < to;

/** The gap to remember after a grade on `day`, for a card that was last seen on `seenDay`. */
export function updateLastGap(
  { memory, lastGap }: { readonly memory: MemoryState | null; readonly lastGap?: ReviewGap | undefined },
  seenDay: StudyDay | null,
  day: StudyDay,
): ReviewGap | undefined {
  if (memory === null || seenDay === null) return undefined;
  const kept = lastGap && day >= lastGap.to ? lastGap : undefined;
  const leastDays = kept ? Math.min(kept.to - kept.from, LONG_DAYS) : SHORTEST_DAYS;
  return day - seenDay >= leastDays ? { from: seenDay, to: day, memory } : kept;
}
