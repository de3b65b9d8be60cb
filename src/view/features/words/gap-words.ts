import { WEEK_DAYS } from '#progress/planning/weekly-review.ts';

/** How often somebody studies: "every day", "every 3 days" or "once a week". */
export function gapWords(gapDays: number): string {
  if (gapDays === 1) return 'every day';
  return gapDays === WEEK_DAYS ? 'once a week' : `every ${gapDays} days`;
}
