import type { Collection } from '#study/planner/collection.ts';
import { forecastCourseEnd } from '#study/planner/pace.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';

const DAYS_PER_MONTH = 30;

/** Says when the course ends at these minutes a day, as in "finish around 3 June". */
export function describeCourseEnd(collection: Collection, minutes: number): string {
  const day = forecastCourseEnd(collection, minutes);
  if (day === undefined) return 'takes over a year';
  const months = (day - collection.today) / DAYS_PER_MONTH;
  return months >= 2
    ? `takes about ${Math.round(months)}\u00A0months`
    : `finish around ${formatDate(day, collection.today).replaceAll(' ', '\u00A0')}`;
}
