import { buildRecallCurve, type RecallCurve, type RecallPoint } from '#study/scheduling/recall-curve.ts';
import chart from '#view/ui/charts/chart.module.css';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import { formatConceptLevel } from '#view/features/memory/memory-labels.ts';
import { formatRecallPercent } from './concept-card-status.ts';
import type { ConceptState } from './concept-model.ts';
import { LevelExplanation } from './level-explanation.tsx';

/** How the cards of a concept have faded and been refreshed, and how they would fade from now on. */
export function ConceptMemory({
  state: {
    cards,
    level,
    collection: { today },
  },
}: {
  readonly state: ConceptState;
}) {
  const histories = cards.filter(({ status }) => status.kind === 'learning').map(({ history }) => history);
  const curve = buildRecallCurve(histories, today);
  return (
    <section class="stack">
      <h3>Your memory{level && `: ${formatConceptLevel(level)}`}</h3>
      {level && <LevelExplanation level={level} />}
      {curve ? (
        <>
          <CurveChart curve={curve} />
          <p class="quiet">
            The line is your chance of recall. Each dot is a review, and the dashed part is the forecast.
          </p>
        </>
      ) : (
        <p class="quiet">Your forgetting curve will appear here once you’ve answered one of this concept’s cards.</p>
      )}
    </section>
  );
}

const LEFT = 40;
const RIGHT = 316;
const TOP = 22;
const BASE = 120;

function CurveChart({ curve: { past, ahead, reviews, first, now, last } }: { readonly curve: RecallCurve }) {
  const lowest = Math.min(0.8, Math.floor(10 * Math.min(last.recall, ...past.map(({ recall }) => recall))) / 10);
  const xOf = ({ day }: RecallPoint) => LEFT + ((RIGHT - LEFT) * (day - first.day)) / (last.day - first.day);
  const yOf = ({ recall }: RecallPoint) => TOP + ((BASE - TOP) * (1 - recall)) / (1 - lowest);
  const pathOf = (points: readonly RecallPoint[]) =>
    `M${points.map((point) => `${xOf(point)} ${yOf(point)}`).join('L')}`;
  return (
    <div class={chart.chart}>
      <svg
        viewBox="0 0 320 140"
        role="img"
        aria-label={`About ${formatRecallPercent(now.recall)} today, and ${formatRecallPercent(last.recall)} in ${last.day - now.day} days without a review`}
      >
        <path class={chart.grid} d={`M${LEFT} ${TOP}H${RIGHT}M${xOf(now)} ${TOP - 8}V${BASE}`} />
        <path class={chart.axis} d={`M${LEFT} ${BASE}H${RIGHT}`} />
        <path class={chart.line} d={pathOf(past)} />
        <path class={chart.line} d={pathOf(ahead)} stroke-dasharray="3 4" />
        {reviews.map((point) => (
          <circle key={point.day} class={chart.point} cx={xOf(point)} cy={yOf(point)} r="3.5" />
        ))}
        <text class={chart.value} x={xOf(now)} y="10" text-anchor="middle">
          today
        </text>
        <g class={chart.tick} text-anchor="end">
          <text x={LEFT - 6} y={TOP + 4}>
            {formatRecallPercent(1)}
          </text>
          <text x={LEFT - 6} y={BASE + 4}>
            {formatRecallPercent(lowest)}
          </text>
          <text x={LEFT} y={BASE + 16} text-anchor="start">
            {first.day < now.day && formatRelativeDate(first.day, now.day)}
          </text>
          <text x={RIGHT} y={BASE + 16}>
            {formatRelativeDate(last.day, now.day)}
          </text>
        </g>
      </svg>
    </div>
  );
}
