import { counted } from '#base/plural.ts';
import type { Day } from '#study/planner/day-overview.ts';
import { recentDays, activeDays } from '#study/planner/recent-days.ts';
import type { DayRow } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { Beads } from '#view/ui/drawing/progress-dots.tsx';
import styles from './returning.module.css';
import { WEEK_DAYS } from '#study/planner/rhythm.ts';

/**
 * All days of study as a count, and the last seven days, lit where the learner studied. In the first week, the days that
 * are still to come fill the row.
 */
export function Week({ day: { rows, today, plan, modules } }: { readonly day: Day }) {
  const { days } = rows;
  const week = recentDays(days, today);
  return (
    <span class={styles.week} data-hue={(plan.step?.module ?? modules.at(-1))?.hue}>
      <span>{daysWords(activeDays(days, today), today)}</span>
      <Beads
        beads={Array.from({ length: WEEK_DAYS }, (_, index) => ({ isLit: week[index] ?? false }))}
        at={week.length - 1}
      />
    </span>
  );
}

function daysWords(studied: readonly DayRow[], today: StudyDay): string {
  if (studied.length === 0) return 'A fresh start';
  return studied.every(({ day }) => day === today) ? 'Your first day' : `${counted(studied.length, 'day')} of study`;
}
