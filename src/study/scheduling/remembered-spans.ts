/**
 * The days on which a card counted as remembered. Only release 1.6.0 reads them, from rows of the same projection
 * version, so they can go when that version changes.
 */
import { daysUntilRecall } from './forgetting-curve.ts';
import type { StudyDay } from './study-day.ts';

/**
 * The first day of each span and the first day after it, oldest first. The last span ends on the day when the card
 * would stop counting if it were never reviewed again.
 */
export type RememberedSpans = readonly (readonly [from: StudyDay, until: StudyDay])[];

const WEEK_DAYS = 7;
/** This is the lowest retention that a learner can choose, so a card that is reviewed on time keeps counting. */
const LEAST_RECALL = 0.8;

/** The spans after a grade on `day`. The card counts from then on if its memory lasts for longer than a week. */
export function spansAfter(before: RememberedSpans, day: StudyDay, stability: number): RememberedSpans {
  const earlier = before.filter(([from]) => from < day);
  const last = earlier.at(-1);
  const reaching = last && last[1] >= day ? earlier.pop() : undefined;
  if (stability > WEEK_DAYS)
    earlier.push([reaching?.[0] ?? day, day + Math.ceil(daysUntilRecall(stability, LEAST_RECALL))]);
  else if (reaching) earlier.push([reaching[0], day]);
  return earlier;
}
