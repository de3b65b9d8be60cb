import { Fragment, type VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { groupBy } from '#base/group-by.ts';
import { formatList } from '#base/format-list.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import { toLocalDate, type StudyDay } from '#study/scheduling/study-day.ts';
import { formatRelativeDate, formatMonth, formatWeekday } from '#view/features/formatting/format-date.ts';
import styles from './study-calendar.module.css';

const MOST_WEEKS = 5;
/** Study day 0 was a Thursday. */
const A_MONDAY = 4;

/** It begins with the first week of study, because empty weeks before that would look like missed ones. */
export function StudyCalendar({
  days,
  today,
}: {
  readonly days: readonly DayRow[];
  readonly today: StudyDay;
}): VNode | null {
  const studied = new Set(listActiveDays(days, today).map(({ day }) => day));
  if (studied.size === 0) return null;
  const first = Math.min(...studied);
  const start = mondayOf(Math.max(first, today - (MOST_WEEKS - 1) * DAYS_PER_WEEK));
  const shown = Array.from({ length: mondayOf(today) + DAYS_PER_WEEK - start }, (_, index) => start + index);
  // A week is named after its last day so far, so that the current month always appears.
  const monthOf = (monday: StudyDay): string => formatMonth(Math.min(monday + DAYS_PER_WEEK - 1, today));
  const isNewMonth = (monday: StudyDay): boolean =>
    monday === start || monthOf(monday) !== monthOf(monday - DAYS_PER_WEEK);
  return (
    <section class={styles.calendar}>
      <div>
        <h2>{formatCount(studied.size, 'day')} of study in total</h2>
        <p class="quiet">
          {first === today ? 'You started today' : `Since ${formatRelativeDate(first, today)}`}
          {first < start && ` · last ${MOST_WEEKS} weeks shown`}
        </p>
      </div>
      <div class={styles.days} role="img" aria-label={datesWords(shown.filter((day) => studied.has(day)))}>
        <small />
        {shown.slice(0, DAYS_PER_WEEK).map((day) => (
          <b key={day}>{formatWeekday(day).charAt(0)}</b>
        ))}
        {shown.map((day) => (
          <Fragment key={day}>
            {day === mondayOf(day) && <small>{isNewMonth(day) && monthOf(day).slice(0, 3)}</small>}
            <span data-studied={studied.has(day) || undefined} data-today={day === today || undefined}>
              {day > today ? '·' : toLocalDate(day).day}
            </span>
          </Fragment>
        ))}
      </div>
    </section>
  );
}

const mondayOf = (day: StudyDay): StudyDay => A_MONDAY + DAYS_PER_WEEK * Math.floor((day - A_MONDAY) / DAYS_PER_WEEK);

function datesWords(days: readonly StudyDay[]): string {
  if (days.length === 0) return `No study days in the last ${MOST_WEEKS} weeks`;
  const months = [...groupBy(days, formatMonth)].map(
    ([month, each]) => `${formatList(each.map((day) => String(toLocalDate(day).day)))} ${month}`,
  );
  return `You studied on ${months.join(', and on ')}`;
}
