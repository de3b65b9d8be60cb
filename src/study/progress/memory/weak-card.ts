import type { CardRow } from '#study/progress/projections/rows.ts';

/** Everybody misses a card once. */
const LEAST_MISSED_DAYS = 2;

/**
 * Whether a card was missed on several days, and has not been recalled on three days in a row since. Only a day's first
 * answer counts as recalled, because a retry comes just after reading the answer.
 */
export function isWeakCard(row: CardRow | undefined): boolean {
  if (row === undefined || row.missedDays < LEAST_MISSED_DAYS) return false;
  return row.isMissedOnLastDay || row.firstOfDay.includes(false);
}
