/** The metrics used to compare two runs. */
import type { NumericRange } from '../lab-settings.ts';
import { formatVirtualTime } from '../lab-text.ts';
import type { RunComparison } from './compare.ts';
import { getTimelineTopic } from './lanes.ts';
import type { LabTimeline } from './timeline.ts';

export interface ComparisonMetric {
  /** The metric's label in the totals table. */
  readonly name: string;
  /** The metric's name at the start of a sentence, such as "The highest term". */
  readonly subject: string;
  /** `badTime` is time spent in a bad state, `felt` is visible to clients, and `inside` is internal to the cluster. */
  readonly kind: 'badTime' | 'felt' | 'inside';
  /** The value in the original run. */
  readonly own: number;
  readonly changed: number;
  readonly format: (value: number) => string;
}

type MetricDefinition = Omit<ComparisonMetric, 'own' | 'changed'> & {
  readonly measure: (timeline: LabTimeline) => number;
};

/**
 * Returns the metrics, most important first, omitting any that are zero in both runs. Time spent in a bad state only
 * covers the visible time range, while the other metrics cover the whole run.
 */
export function computeComparisonMetrics(comparison: RunComparison): readonly ComparisonMetric[] {
  return listMetricDefinitions(comparison)
    .map(({ measure, ...definition }) => ({
      ...definition,
      own: measure(comparison.own),
      changed: measure(comparison.changed),
    }))
    .filter(({ own, changed }) => own !== 0 || changed !== 0);
}

/** A relative difference up to this size is put down to chance. */
const NOISE_THRESHOLD = 0.1;

export const differsNotably = ({ own, changed }: ComparisonMetric): boolean =>
  Math.abs(own - changed) > NOISE_THRESHOLD * Math.max(own, changed);

/** Only includes successful requests, because giving up sooner isn't a faster response. */
const listResponseTimes = ({ requests }: LabTimeline): readonly number[] =>
  requests.flatMap(({ at, endedAt, hasFailed }) => (endedAt === null || hasFailed ? [] : endedAt - at));

const REQUEST_OUTCOME_METRICS: readonly MetricDefinition[] = [
  {
    name: 'Successful requests',
    subject: 'The number of successful requests',
    kind: 'felt',
    format: String,
    measure: (timeline) => listResponseTimes(timeline).length,
  },
  {
    name: 'Rejected or timed out',
    subject: 'The number of requests that are rejected or time out',
    kind: 'felt',
    format: String,
    measure: ({ requests }) => requests.filter(({ hasFailed }) => hasFailed).length,
  },
];

function listMetricDefinitions({ setUp, span, own, changed }: RunComparison): readonly MetricDefinition[] {
  const { guide, entry } = setUp;
  const { badTime } = getTimelineTopic(setUp);
  const formatTime = (value: number): string => formatVirtualTime(value, entry);
  const slowestSuccessMetric: MetricDefinition = {
    name: 'Slowest success',
    subject: 'The longest response time',
    kind: 'felt',
    format: formatTime,
    measure: (timeline) => Math.max(...listResponseTimes(timeline)),
  };
  const haveBothSucceeded = [own, changed].every((timeline) => listResponseTimes(timeline).length > 0);
  const stepDownMetric: MetricDefinition = {
    name: 'Leaders that stepped down',
    subject: 'The number of leaders that step down',
    kind: 'inside',
    format: String,
    measure: (timeline) => timeline.stepDownCount,
  };
  const guideMetrics = Object.entries(guide.measures ?? {}).map(([name, measure]): MetricDefinition => {
    return {
      name,
      subject: `The ${name.toLowerCase()}`,
      kind: 'inside',
      format: String,
      measure: ({ end }) => measure(end),
    };
  });
  const primaryMetrics: readonly MetricDefinition[] = badTime
    ? [
        { ...badTime, kind: 'badTime', format: formatTime, measure: (timeline) => computeBadTime(timeline, span) },
        ...REQUEST_OUTCOME_METRICS,
      ]
    : [...REQUEST_OUTCOME_METRICS, ...(haveBothSucceeded ? [slowestSuccessMetric] : [])];
  return [...primaryMetrics, ...(guide.picture === 'leases' ? [] : [stepDownMetric]), ...guideMetrics];
}

/**
 * Adds up the time that the cluster's lane spends in a bad state within the range. In a run with faults, the lane's
 * first segment only counts from the first fault, because start-up time would hide the faults' effect.
 */
function computeBadTime({ lanes, faults }: LabTimeline, [from, until]: NumericRange): number {
  const segments = lanes[0]?.segments ?? [];
  return segments.reduce((sum, { at, tone }, index) => {
    const start = index === 0 ? (faults[0]?.at ?? at) : at;
    const duration = Math.min(segments[index + 1]?.at ?? until, until) - Math.max(start, from);
    return tone === 'bad' ? sum + Math.max(0, duration) : sum;
  }, 0);
}
