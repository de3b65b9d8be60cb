/** The numbers by which two runs are compared. */
import type { NumericRange } from '../lab-settings.ts';
import { formatVirtualTime } from '../lab-text.ts';
import type { RunComparison } from './compare.ts';
import { getTimelineTopic } from './lanes.ts';
import type { LabTimeline } from './timeline.ts';

export interface ComparisonMetric {
  /** What the table calls it. */
  readonly name: string;
  /** What a sentence calls it, such as "The highest term". */
  readonly subject: string;
  /** How long the cluster was in a bad state, what clients feel, or what happened inside the cluster. */
  readonly kind: 'badTime' | 'felt' | 'inside';
  readonly own: number;
  readonly changed: number;
  readonly text: (value: number) => string;
}

type Measure = Omit<ComparisonMetric, 'own' | 'changed'> & { readonly of: (timeline: LabTimeline) => number };

/** The most important comes first. Lengths of time are those within the picture, and everything else counts from the beginning. */
export function computeComparisonMetrics(comparison: RunComparison): readonly ComparisonMetric[] {
  return measuresOf(comparison)
    .map(({ of, ...words }) => ({ ...words, own: of(comparison.own), changed: of(comparison.changed) }))
    .filter(({ own, changed }) => own !== 0 || changed !== 0);
}

/** A smaller share of an amount is put down to chance. */
const NOTABLE = 0.1;

export const differsNotably = ({ own, changed }: ComparisonMetric): boolean =>
  Math.abs(own - changed) > NOTABLE * Math.max(own, changed);

/** Of the requests that succeeded. Giving up sooner isn't a faster response. */
const responseTimesOf = ({ requests }: LabTimeline): readonly number[] =>
  requests.flatMap(({ at, endedAt, hasFailed }) => (endedAt === null || hasFailed ? [] : endedAt - at));

const OUTCOMES: readonly Measure[] = [
  {
    name: 'Successful requests',
    subject: 'The number of successful requests',
    kind: 'felt',
    text: String,
    of: (timeline) => responseTimesOf(timeline).length,
  },
  {
    name: 'Rejected or timed out',
    subject: 'The number of requests that are rejected or time out',
    kind: 'felt',
    text: String,
    of: ({ requests }) => requests.filter(({ hasFailed }) => hasFailed).length,
  },
];

function measuresOf({ setUp, span, own, changed }: RunComparison): readonly Measure[] {
  const { guide, entry } = setUp;
  const { badTime } = getTimelineTopic(setUp);
  const time = (value: number): string => formatVirtualTime(value, entry);
  const wait: Measure = {
    name: 'Slowest success',
    subject: 'The longest response time',
    kind: 'felt',
    text: time,
    of: (timeline) => Math.max(...responseTimesOf(timeline)),
  };
  const hasWaits = [own, changed].every((timeline) => responseTimesOf(timeline).length > 0);
  const resignations: Measure = {
    name: 'Leaders that stepped down',
    subject: 'The number of leaders that step down',
    kind: 'inside',
    text: String,
    of: (timeline) => timeline.stepDownCount,
  };
  const ofGuide = Object.entries(guide.measures ?? {}).map(([name, measure]): Measure => {
    return { name, subject: `The ${name.toLowerCase()}`, kind: 'inside', text: String, of: ({ end }) => measure(end) };
  });
  const felt: readonly Measure[] = badTime
    ? [{ ...badTime, kind: 'badTime', text: time, of: (timeline) => badTimeOf(timeline, span) }, ...OUTCOMES]
    : [...OUTCOMES, ...(hasWaits ? [wait] : [])];
  return [...felt, ...(guide.picture === 'leases' ? [] : [resignations]), ...ofGuide];
}

/** In a run with faults, the time that the cluster spent starting up before them would hide their effect. */
function badTimeOf({ lanes, faults }: LabTimeline, [from, until]: NumericRange): number {
  const stretches = lanes[0]?.stretches ?? [];
  return stretches.reduce((sum, { at, tone }, index) => {
    const start = index === 0 ? (faults[0]?.at ?? at) : at;
    const length = Math.min(stretches[index + 1]?.at ?? until, until) - Math.max(start, from);
    return tone === 'bad' ? sum + Math.max(0, length) : sum;
  }, 0);
}
