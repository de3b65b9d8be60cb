import { buildRecallCurve, type RecallCurve, type RecallPoint } from '#study/scheduling/recall-curve.ts';
import styles from '#view/ui/charts/chart.module.css';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import { formatRecallPercent } from './concept-card-status.ts';
import type { ConceptState } from './concept-model.ts';

/**
 * Shows the concept's forgetting curve: how recall has faded and been refreshed by reviews, and its forecast from
 * today.
 */
export function ForgettingCurve({
  state: {
    cards,
    collection: { today },
  },
}: {
  readonly state: ConceptState;
}) {
  // `learning` covers every started card that isn't suspended.
  const histories = cards.filter(({ status }) => status.kind === 'learning').map(({ history }) => history);
  const curve = buildRecallCurve(histories, today);
  return (
    <section class="stack">
      <h3>Your memory over time</h3>
      {curve ? (
        <>
          <RecallChart curve={curve} />
          <p class="quiet">
            The line is your chance of remembering. Each dot is a review, and the dashed part is the forecast.
          </p>
        </>
      ) : (
        <p class="quiet">Your forgetting curve will appear here once you’ve answered one of this concept’s cards.</p>
      )}
    </section>
  );
}

/** The edges of the plot area, in the SVG's `viewBox` units. */
const PLOT_LEFT = 40;
const PLOT_RIGHT = 316;
const PLOT_TOP = 22;
const PLOT_BOTTOM = 120;

function RecallChart({
  curve: { past, ahead: forecast, reviews, first: firstPoint, now: todayPoint, last: lastPoint },
}: {
  readonly curve: RecallCurve;
}) {
  // The y-axis starts at the lowest recall, rounded down to a multiple of 10%, but never above 80%.
  const minRecall = Math.min(
    0.8,
    Math.floor(10 * Math.min(lastPoint.recall, ...past.map(({ recall }) => recall))) / 10,
  );
  const getX = ({ day }: RecallPoint) =>
    PLOT_LEFT + ((PLOT_RIGHT - PLOT_LEFT) * (day - firstPoint.day)) / (lastPoint.day - firstPoint.day);
  const getY = ({ recall }: RecallPoint) => PLOT_TOP + ((PLOT_BOTTOM - PLOT_TOP) * (1 - recall)) / (1 - minRecall);
  const buildPath = (points: readonly RecallPoint[]) =>
    `M${points.map((point) => `${getX(point)} ${getY(point)}`).join('L')}`;
  return (
    <div class={styles.chart}>
      <svg
        viewBox="0 0 320 140"
        role="img"
        aria-label={`About ${formatRecallPercent(todayPoint.recall)} today, and ${formatRecallPercent(lastPoint.recall)} in ${lastPoint.day - todayPoint.day} days without a review`}
      >
        <path
          class={styles.grid}
          d={`M${PLOT_LEFT} ${PLOT_TOP}H${PLOT_RIGHT}M${getX(todayPoint)} ${PLOT_TOP - 8}V${PLOT_BOTTOM}`}
        />
        <path class={styles.axis} d={`M${PLOT_LEFT} ${PLOT_BOTTOM}H${PLOT_RIGHT}`} />
        <path class={styles.line} d={buildPath(past)} />
        <path class={styles.line} d={buildPath(forecast)} stroke-dasharray="3 4" />
        {reviews.map((point) => (
          <circle key={point.day} class={styles.point} cx={getX(point)} cy={getY(point)} r="3.5" />
        ))}
        <text class={styles.value} x={getX(todayPoint)} y="10" text-anchor="middle">
          today
        </text>
        <g class={styles.tick} text-anchor="end">
          <text x={PLOT_LEFT - 6} y={PLOT_TOP + 4}>
            {formatRecallPercent(1)}
          </text>
          <text x={PLOT_LEFT - 6} y={PLOT_BOTTOM + 4}>
            {formatRecallPercent(minRecall)}
          </text>
          <text x={PLOT_LEFT} y={PLOT_BOTTOM + 16} text-anchor="start">
            {firstPoint.day < todayPoint.day && formatRelativeDate(firstPoint.day, todayPoint.day)}
          </text>
          <text x={PLOT_RIGHT} y={PLOT_BOTTOM + 16}>
            {formatRelativeDate(lastPoint.day, todayPoint.day)}
          </text>
        </g>
      </svg>
    </div>
  );
}
