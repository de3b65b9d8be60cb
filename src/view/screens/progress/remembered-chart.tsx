import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import styles from './remembered-chart.module.css';

interface RememberedChartProps {
  /** Each day's count, ending today. It has at least two days, and one count above 0. */
  readonly history: readonly number[];
  readonly cardCount: number;
  readonly today: StudyDay;
}

/** The plot is this many units wide and high, and is stretched to fit. */
const SIZE = 100;
/** With a big deck, the scale stops at this multiple of the highest count, or the line would look flat. */
const MAX_HEADROOM = 4;
const SPOKEN_DAY_COUNT = 5;

export function RememberedChart({ history, cardCount, today }: RememberedChartProps): VNode {
  const top = Math.min(cardCount, MAX_HEADROOM * Math.max(...history));
  const lastIndex = history.length - 1;
  const points = history.map((count, index) => `${(SIZE * index) / lastIndex} ${SIZE * (1 - count / top)}`);
  const line = `M${points.join('L')}`;
  return (
    <div class={styles.chart} role="img" aria-label={describeHistory(history, today)}>
      <span class={styles.top}>{formatCount(top, 'card')} </span>
      <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden>
        <path class={styles.area} d={`${line}V${SIZE}H0z`} />
        <path class={styles.line} d={line} />
        <path class={styles.point} d={`M${points.at(-1)}h0.001`} />
      </svg>
      <span>{formatRelativeDate(today - lastIndex, today)} </span>
      <span>today</span>
    </div>
  );
}

/** Gives the counts on a few evenly spaced days, and on the best day. */
function describeHistory(history: readonly number[], today: StudyDay): string {
  const lastIndex = history.length - 1;
  const spacedIndexes = Array.from({ length: SPOKEN_DAY_COUNT }, (_, step) =>
    Math.round((step * lastIndex) / (SPOKEN_DAY_COUNT - 1)),
  );
  const counts = [...new Set([...spacedIndexes, history.lastIndexOf(Math.max(...history))])]
    .sort((a, b) => a - b)
    .map((index) => {
      const daysAgo = lastIndex - index;
      return `${history[index]} ${daysAgo > 1 ? 'on ' : ''}${formatRelativeDate(today - daysAgo, today)}`;
    });
  return `Cards that you remember: ${counts.join(', ')}`;
}
