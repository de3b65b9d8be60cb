import type { VNode } from 'preact';
import { formatRelativeDate, formatWeekdayAndDate } from '#view/features/formatting/format-date.ts';
import type { ReviewedDay } from '#study/progress/memory/review-history.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import chartStyles from '#view/ui/charts/chart.module.css';
import styles from './review-chart.module.css';

/** The edges of the plot area, in SVG user units. */
const PLOT_LEFT = 28;
const PLOT_RIGHT = 320;
const PLOT_TOP = 10;
const PLOT_BOTTOM = 100;

interface ReviewChartProps {
  readonly days: readonly ReviewedDay[];
  readonly today: StudyDay;
  /** Whether the days go back to when the learner started. */
  readonly isWholeHistory: boolean;
}

/**
 * A stacked bar for each day: recalled cards, with missed cards as an outlined bar on top. At least one day must have
 * an answer.
 */
export function ReviewChart({ days, today, isWholeHistory }: ReviewChartProps): VNode {
  const sumCards = (key: 'recalled' | 'missed'): number => days.reduce((total, day) => total + day[key], 0);
  const recalled = sumCards('recalled');
  const missed = sumCards('missed');
  // Never round up to 100 % if a card was missed.
  const percent = Math.min(Math.round((100 * recalled) / (recalled + missed)), missed > 0 ? 99 : 100);
  return (
    <div class={`stack tight ${chartStyles.chart}`}>
      <p class="quiet">
        You remembered <span class="unbroken">{percent} %</span>{' '}
        {isWholeHistory ? 'of the cards you were asked' : `in the last ${days.length} days`}.
      </p>
      <Bars days={days} today={today} />
      <p class={`quiet ${styles.legend}`}>
        <span>
          <i class={styles.recalled} />
          {recalled} remembered{' '}
        </span>
        <span>
          <i class={styles.missed} />
          {missed} missed{' '}
        </span>
      </p>
      <ul class="hidden-text" aria-label="Days with reviews">
        {days
          .filter((entry) => entry.recalled + entry.missed > 0)
          .map((entry) => (
            <li
              key={entry.day}
            >{`${formatWeekdayAndDate(entry.day)}: ${entry.recalled} remembered, ${entry.missed} missed`}</li>
          ))}
      </ul>
    </div>
  );
}

function Bars({ days, today }: Omit<ReviewChartProps, 'isWholeHistory'>): VNode {
  const maxCards = Math.max(...days.map(({ recalled, missed }) => recalled + missed));
  const dayWidth = (PLOT_RIGHT - PLOT_LEFT) / days.length;
  const heightPerCard = (PLOT_BOTTOM - PLOT_TOP) / maxCards;
  return (
    <svg viewBox={`0 0 ${PLOT_RIGHT} ${PLOT_BOTTOM + 20}`} aria-hidden>
      <path class={chartStyles.grid} d={`M${PLOT_LEFT} ${PLOT_TOP}H${PLOT_RIGHT}`} />
      {days.map(({ day, recalled, missed }, index) => {
        // Each bar takes up the middle 60% of its day's width.
        const column = { x: PLOT_LEFT + dayWidth * (index + 0.2), width: dayWidth * 0.6 };
        return (
          <g key={day}>
            {missed > 0 && (
              <rect
                class={styles.missed}
                {...column}
                y={PLOT_BOTTOM - heightPerCard * (recalled + missed)}
                height={heightPerCard * missed}
              />
            )}
            {recalled > 0 && (
              <rect
                class={styles.recalled}
                {...column}
                y={PLOT_BOTTOM - heightPerCard * recalled}
                height={heightPerCard * recalled}
              />
            )}
          </g>
        );
      })}
      <path class={chartStyles.axis} d={`M${PLOT_LEFT} ${PLOT_BOTTOM}H${PLOT_RIGHT}`} />
      <g class={chartStyles.tick}>
        <text x={PLOT_LEFT - 6} y={PLOT_TOP + 4} text-anchor="end">
          {maxCards}
        </text>
        <text x={PLOT_LEFT} y={PLOT_BOTTOM + 16}>
          {formatRelativeDate(today - days.length + 1, today)}
        </text>
        <text x={PLOT_RIGHT} y={PLOT_BOTTOM + 16} text-anchor="end">
          today
        </text>
      </g>
    </svg>
  );
}
