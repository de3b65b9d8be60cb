/**
 * On a given day, the learner *remembers* a card if its latest first answer of a day was right and it isn't over two
 * weeks overdue. A card's row records those days, so that the chart on Progress doesn't have to read the log.
 */
import type { StudyDay } from './study-day.ts';

export const MAX_DAYS_OVERDUE = 14;
/** How far back the spans are complete. */
export const REMEMBERED_HISTORY_DAYS = 180;

/**
 * The days on which a card became remembered and stopped being remembered, in turn, oldest first. The last span ends when
 * the card will be too far overdue. Right answers only move that end, so most cards need two numbers.
 */
export type RememberedSpans = readonly StudyDay[];

/** Makes the card remembered from `day` until it's too far past `dueDay`. */
export function extendSpans(spans: RememberedSpans, day: StudyDay, dueDay: StudyDay): RememberedSpans {
  const earlier = endSpans(spans, day);
  const end = Math.max(day, dueDay) + MAX_DAYS_OVERDUE + 1;
  if (earlier.at(-1) === day) return [...earlier.slice(0, -1), end];
  // Each number is a different day, so this many always cover the history.
  return [...earlier.slice(-REMEMBERED_HISTORY_DAYS), day, end];
}

/** Makes the card not remembered from `day` on. That also drops any span that a wrong clock put in the future. */
export function endSpans(spans: RememberedSpans, day: StudyDay): RememberedSpans {
  const earlier = spans.filter((boundary) => boundary < day);
  return earlier.length % 2 === 0 ? earlier : [...earlier, day];
}
