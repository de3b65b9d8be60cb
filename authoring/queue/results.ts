/** The figures and curves of a queue: from a formula where there is one, and otherwise from runs with many seeds. */
import { hashText } from '#base/random.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { computeExactMetrics, computeBasicMetrics, type QueueMetrics } from './formulas.ts';
import type { QueueParameters, QueueResult } from './queues-file.ts';
import { simulateQueue, STALL_START_MS, type PerSecondCounts, type QueueRun } from './simulation.ts';

/** Raise this whenever the model gives other results, so that the stored ones are refused. */
const MODEL_VERSION = 1;
const SEEDS = 20;
const SECONDS = 300;
const SECONDS_PER_VALUE = 10;
const PERCENT_PER_VALUE = 5;

type Computed = Omit<QueueResult, 'fingerprint'>;

export function computeQueueResult(queue: QueueParameters): QueueResult {
  const exact = computeExactMetrics(queue);
  const computed = exact ? fromFormulas(queue, exact) : fromRuns(queue);
  return { fingerprint: fingerprintOf(queue, computed), ...computed };
}

/** False if the parameters or the model have changed since, or if somebody has edited a figure. */
export const isQueueResultFresh = (queue: QueueParameters, { fingerprint, ...computed }: QueueResult): boolean =>
  fingerprint === fingerprintOf(queue, computed);

const fingerprintOf = (queue: QueueParameters, computed: Computed): string =>
  hashText(canonicalJson([MODEL_VERSION, queue, computed])).toString(16);

function fromFormulas(queue: QueueParameters, exact: QueueMetrics): Computed {
  const figures = rangesOf([{ ...computeBasicMetrics(queue), ...exact }]);
  return { figures, curves: 'latency' in exact ? { 'latency-by-load': latencyByLoad(queue) } : {} };
}

/** From no load to full load. Beyond the queue's own load the values are 0, so that a dial uncovers the curve. */
function latencyByLoad(queue: QueueParameters): number[] {
  const capacity = (queue.workers * 1000) / queue.workMs;
  return Array.from({ length: 100 / PERCENT_PER_VALUE + 1 }, (_, index) => {
    const perSecond = (capacity * index * PERCENT_PER_VALUE) / 100;
    return perSecond > queue.perSecond ? 0 : rounded(computeExactMetrics({ ...queue, perSecond })?.['latency'] ?? 0);
  });
}

function fromRuns(queue: QueueParameters): Computed {
  const runs = Array.from({ length: SEEDS }, (_, index) => simulateQueue(queue, index + 1, SECONDS));
  const curveOf = (name: keyof PerSecondCounts): number[] =>
    Array.from({ length: SECONDS / SECONDS_PER_VALUE }, (_, index) => {
      const from = index * SECONDS_PER_VALUE;
      return Math.round(mean(runs.flatMap((run) => run[name].slice(from, from + SECONDS_PER_VALUE))));
    });
  return {
    figures: rangesOf(runs.map((run) => ({ ...computeBasicMetrics(queue), ...computeRunMetrics(queue, run, 0.1) }))),
    curves: {
      'sent-by-time': curveOf('sent'),
      'goodput-by-time': curveOf('goodput'),
      'inside-by-time': curveOf('inside'),
    },
  };
}

/** The counts are means over the end of the run, which has `lastShare` of its seconds. Latencies are of the whole run. */
export function computeRunMetrics(queue: QueueParameters, run: QueueRun, lastShare: number): QueueMetrics {
  const atEnd = (counts: readonly number[]): number => mean(counts.slice(-Math.round(counts.length * lastShare)));
  const latencies = Float64Array.from(run.latenciesMs).toSorted();
  const afterStall = run.goodput.slice(Math.ceil((STALL_START_MS + (queue.stallMs ?? 0)) / 1000));
  return {
    sent: atEnd(run.sent),
    rejected: atEnd(run.rejected),
    finished: atEnd(run.finished),
    goodput: atEnd(run.goodput),
    inside: atEnd(run.inside),
    delayed: (100 * atEnd(run.delayed)) / (atEnd(run.sent) || 1),
    latency: mean(run.latenciesMs),
    p99: latencies[Math.floor(latencies.length * 0.99)] ?? 0,
    outage: afterStall.filter((answers) => answers < (queue.laterPerSecond ?? queue.perSecond) / 2).length,
  };
}

function rangesOf(all: readonly QueueMetrics[]): QueueResult['figures'] {
  const ranges = Object.keys(all[0] ?? {}).map((name): [string, [number, number, number]] => {
    const values = all.map((figures) => figures[name] ?? 0);
    return [name, [rounded(Math.min(...values)), rounded(mean(values)), rounded(Math.max(...values))]];
  });
  return Object.fromEntries(ranges);
}

const mean = (values: readonly number[]): number => values.reduce((sum, each) => sum + each, 0) / (values.length || 1);
const rounded = (value: number): number => Math.round(value * 10) / 10;
