import type { VNode } from 'preact';
import { formatRelativeDate, formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import type { ReviewedDay } from '#study/progress/memory/review-history.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import chart from '#view/ui/charts/chart.module.css';
import styles from './review-chart.module.css';

const LEFT = 28;
const RIGHT = 320;
const TOP = 10;
const BASE = 100;

interface ReviewChartProps {
  readonly days: readonly ReviewedDay[];
  readonly today: StudyDay;
}

/** A bar for each day, with the missed cards hollow on top of the recalled ones. At least one day must have an answer. */
export function ReviewChart({ days, today }: ReviewChartProps): VNode {
  const sum = (key: 'recalled' | 'missed'): number => days.reduce((total, day) => total + day[key], 0);
  const recalled = sum('recalled');
  const missed = sum('missed');
  const percent = Math.min(Math.round((100 * recalled) / (recalled + missed)), missed > 0 ? 99 : 100);
  return (
    <div class={`stack tight ${chart.chart}`}>
      <p>
        You recalled <b class="unbroken">{percent} %</b> of the cards you were asked in the last {days.length} days.
      </p>
      <Bars days={days} today={today} />
      <p class={`quiet ${styles.legend}`}>
        <span>
          <i class={styles.recalled} />
          {recalled} recalled{' '}
        </span>
        <span>
          <i class={styles.missed} />
          {missed} missed{' '}
        </span>
      </p>
      <p class="quiet">Only a card’s first answer of each day counts. Checks and puzzles aren’t included.</p>
      <ul class="hidden-text" aria-label="Days with reviews">
        {days
          .filter((each) => each.recalled + each.missed > 0)
          .map((each) => (
            <li
              key={each.day}
            >{`${formatWeekdayAndDate(each.day)}: ${each.recalled} recalled, ${each.missed} missed`}</li>
          ))}
      </ul>
    </div>
  );
}

function Bars({ days, today }: ReviewChartProps): VNode {
  const most = Math.max(...days.map(({ recalled, missed }) => recalled + missed));
  const pitch = (RIGHT - LEFT) / days.length;
  const unit = (BASE - TOP) / most;
  return (
    <svg viewBox={`0 0 ${RIGHT} ${BASE + 20}`} aria-hidden>
      <path class={chart.grid} d={`M${LEFT} ${TOP}H${RIGHT}`} />
      {days.map(({ day, recalled, missed }, index) => {
        const column = { x: LEFT + pitch * (index + 0.2), width: pitch * 0.6 };
        return (
          <g key={day}>
            {missed > 0 && (
              <rect class={styles.missed} {...column} y={BASE - unit * (recalled + missed)} height={unit * missed} />
            )}
            {recalled > 0 && (
              <rect class={styles.recalled} {...column} y={BASE - unit * recalled} height={unit * recalled} />
            )}
          </g>
        );
      })}
      <path class={chart.axis} d={`M${LEFT} ${BASE}H${RIGHT}`} />
      <g class={chart.tick}>
        <text x={LEFT - 6} y={TOP + 4} text-anchor="end">
          {most}
        </text>
        <text x={LEFT} y={BASE + 16}>
          {formatRelativeDate(today - days.length + 1, today)}
        </text>
        <text x={RIGHT} y={BASE + 16} text-anchor="end">
          today
        </text>
      </g>
    </svg>
  );
}
