/**
 * Keeps a card's memory state from before its last long gap between grades. A clock that jumps ahead looks like such a
 * gap, and recalling the card afterwards earns it a long interval. If the clock later returns to a day inside the gap,
 * the gap wasn't real, and the saved state is used to undo the gain.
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

/** The shortest gap that's saved. A shorter jump can't be distinguished from travelling across the date line. */
const MIN_GAP_DAYS = 3;
/**
 * A new gap of at least this many days always replaces the saved gap. A shorter one only does if it's at least as long
 * as the saved gap, because a clock can stay wrong for a while.
 */
const LONG_GAP_DAYS = 7;

export const isInGap = ({ from, to }: ReviewGap, day: StudyDay): boolean => from <= day && day < to;

/**
 * Returns the gap to save after a grade on `day`: the one that has just ended if it's long enough, and otherwise the
 * saved one. Returns `undefined` for a new card, or if neither gap qualifies.
 */
export function updateLastGap(
  { memory, lastGap }: { readonly memory: MemoryState | null; readonly lastGap?: ReviewGap | undefined },
  lastSeenDay: StudyDay | null,
  day: StudyDay,
): ReviewGap | undefined {
  if (memory === null || lastSeenDay === null) return undefined;
  // Discard the saved gap if the clock has gone back to before its end.
  const previousGap = lastGap && day >= lastGap.to ? lastGap : undefined;
  const minDays = previousGap ? Math.min(previousGap.to - previousGap.from, LONG_GAP_DAYS) : MIN_GAP_DAYS;
  return day - lastSeenDay >= minDays ? { from: lastSeenDay, to: day, memory } : previousGap;
}
