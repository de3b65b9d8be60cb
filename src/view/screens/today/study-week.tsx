import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getRecentActivity, listActiveDays } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import styles from './returning.module.css';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';

/**
 * Shows the total number of study days, and a dot for each of the last seven days, lit if the learner studied. In the
 * first week, future days fill the rest of the row.
 */
export function StudyWeek({ day: { rows, today, plan, modules } }: { readonly day: DayOverview }) {
  const { days } = rows;
  const week = getRecentActivity(days, today);
  return (
    <span class={styles.week} data-hue={(plan.step?.module ?? modules.at(-1))?.hue}>
      <span>{formatStudyDayCount(listActiveDays(days, today), today)}</span>
      <ProgressDots
        dots={Array.from({ length: DAYS_PER_WEEK }, (_, index) => ({ isLit: week[index] ?? false }))}
        currentIndex={week.length - 1}
      />
    </span>
  );
}

function formatStudyDayCount(studiedDays: readonly DayRow[], today: StudyDay): string {
  if (studiedDays.length === 0) return 'A fresh start';
  return studiedDays.every(({ day }) => day === today)
    ? 'Your first day'
    : `${formatCount(studiedDays.length, 'day')} of study`;
}
