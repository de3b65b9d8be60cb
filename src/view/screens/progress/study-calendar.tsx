import { Fragment, type VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { groupBy } from '#base/group-by.ts';
import { formatList } from '#base/format-list.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import { toLocalDate, type StudyDay } from '#study/scheduling/study-day.ts';
import { formatRelativeDate, formatMonth, formatWeekday } from '#view/features/formatting/format-date.ts';
import { Panel } from './panel.tsx';
import styles from './study-calendar.module.css';

const MAX_WEEKS = 5;
/** The first study day that's a Monday, since day 0 was a Thursday. */
const FIRST_MONDAY = 4;

/**
 * A calendar of recent study days, in whole weeks. It never starts before the first week of study, because earlier
 * weeks would look as if the learner had missed them.
 */
export function StudyCalendar({
  days,
  today,
}: {
  readonly days: readonly DayRow[];
  readonly today: StudyDay;
}): VNode | null {
  const studiedDays = new Set(listActiveDays(days, today).map(({ day }) => day));
  if (studiedDays.size === 0) return null;
  const firstStudiedDay = Math.min(...studiedDays);
  const startDay = getWeekStart(Math.max(firstStudiedDay, today - (MAX_WEEKS - 1) * DAYS_PER_WEEK));
  const visibleDays = Array.from(
    { length: getWeekStart(today) + DAYS_PER_WEEK - startDay },
    (_, index) => startDay + index,
  );
  // A week is labelled with the month of its last day (or of today), so that the current month always appears.
  const formatWeekMonth = (monday: StudyDay): string => formatMonth(Math.min(monday + DAYS_PER_WEEK - 1, today));
  const isNewMonth = (monday: StudyDay): boolean =>
    monday === startDay || formatWeekMonth(monday) !== formatWeekMonth(monday - DAYS_PER_WEEK);
  return (
    <Panel title={`${formatCount(studiedDays.size, 'day')} of study in total`}>
      <p class="quiet">
        {firstStudiedDay === today ? 'You started today' : `Since ${formatRelativeDate(firstStudiedDay, today)}`}
        {firstStudiedDay < startDay && ` · last ${MAX_WEEKS} weeks shown`}
      </p>
      <div
        class={styles.days}
        role="img"
        aria-label={describeStudiedDays(visibleDays.filter((day) => studiedDays.has(day)))}
      >
        <small />
        {visibleDays.slice(0, DAYS_PER_WEEK).map((day) => (
          <b key={day}>{formatWeekday(day).charAt(0)}</b>
        ))}
        {visibleDays.map((day) => (
          <Fragment key={day}>
            {day === getWeekStart(day) && <small>{isNewMonth(day) && formatWeekMonth(day).slice(0, 3)}</small>}
            <span data-studied={studiedDays.has(day) || undefined} data-today={day === today || undefined}>
              {day > today ? '·' : toLocalDate(day).day}
            </span>
          </Fragment>
        ))}
      </div>
    </Panel>
  );
}

const getWeekStart = (day: StudyDay): StudyDay =>
  FIRST_MONDAY + DAYS_PER_WEEK * Math.floor((day - FIRST_MONDAY) / DAYS_PER_WEEK);

function describeStudiedDays(days: readonly StudyDay[]): string {
  if (days.length === 0) return `No study days in the last ${MAX_WEEKS} weeks`;
  const months = [...groupBy(days, formatMonth)].map(
    ([month, daysInMonth]) => `${formatList(daysInMonth.map((day) => String(toLocalDate(day).day)))} ${month}`,
  );
  return `You studied on ${months.join(', and on ')}`;
}
