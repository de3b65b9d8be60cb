/**
 * Computes a queue's metrics and curves, from a formula if one applies, and otherwise by simulating it with many seeds.
 */
import { hashText } from '#base/random.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { computeExactMetrics, computeBasicMetrics, type QueueMetrics } from './formulas.ts';
import type { QueueParameters, QueueResult } from './queues-file.ts';
import { simulateQueue, STALL_START_MS, type PerSecondCounts, type QueueRun } from './simulation.ts';

/**
 * Increase this whenever a change to the model affects its results, so that the stored results are rejected as stale.
 */
const MODEL_VERSION = 1;
const SEED_COUNT = 20;
const RUN_SECONDS = 300;
const SECONDS_PER_CURVE_POINT = 10;
const LOAD_PERCENT_PER_CURVE_POINT = 5;

type QueueMeasurements = Omit<QueueResult, 'fingerprint'>;

export function computeQueueResult(queue: QueueParameters): QueueResult {
  const exactMetrics = computeExactMetrics(queue);
  const measurements = exactMetrics ? measureByFormula(queue, exactMetrics) : measureBySimulation(queue);
  return { fingerprint: computeFingerprint(queue, measurements), ...measurements };
}

/**
 * Returns false if the parameters or the model's version have changed, or if the stored numbers were edited by hand.
 */
export const isQueueResultFresh = (queue: QueueParameters, { fingerprint, ...measurements }: QueueResult): boolean =>
  fingerprint === computeFingerprint(queue, measurements);

const computeFingerprint = (queue: QueueParameters, measurements: QueueMeasurements): string =>
  hashText(canonicalJson([MODEL_VERSION, queue, measurements])).toString(16);

function measureByFormula(queue: QueueParameters, exactMetrics: QueueMetrics): QueueMeasurements {
  const figures = computeRanges([{ ...computeBasicMetrics(queue), ...exactMetrics }]);
  return { figures, curves: 'latency' in exactMetrics ? { 'latency-by-load': computeLatencyByLoad(queue) } : {} };
}

/**
 * Returns the mean latency at each load from 0% to 100% of capacity. Points beyond the queue's own load are 0, so
 * turning a dial reveals the curve bit by bit.
 */
function computeLatencyByLoad(queue: QueueParameters): number[] {
  const capacity = (queue.workers * 1000) / queue.workMs;
  return Array.from({ length: 100 / LOAD_PERCENT_PER_CURVE_POINT + 1 }, (_, index) => {
    const perSecond = (capacity * index * LOAD_PERCENT_PER_CURVE_POINT) / 100;
    return perSecond > queue.perSecond
      ? 0
      : roundToTenth(computeExactMetrics({ ...queue, perSecond })?.['latency'] ?? 0);
  });
}

function measureBySimulation(queue: QueueParameters): QueueMeasurements {
  const runs = Array.from({ length: SEED_COUNT }, (_, index) => simulateQueue(queue, index + 1, RUN_SECONDS));
  const computeCurve = (name: keyof PerSecondCounts): number[] =>
    Array.from({ length: RUN_SECONDS / SECONDS_PER_CURVE_POINT }, (_, index) => {
      const startSecond = index * SECONDS_PER_CURVE_POINT;
      return Math.round(
        mean(runs.flatMap((run) => run[name].slice(startSecond, startSecond + SECONDS_PER_CURVE_POINT))),
      );
    });
  return {
    figures: computeRanges(
      // Use the last tenth of each run, to measure the state that the queue ends up in.
      runs.map((run) => ({ ...computeBasicMetrics(queue), ...computeRunMetrics(queue, run, 0.1) })),
    ),
    curves: {
      'sent-by-time': computeCurve('sent'),
      'goodput-by-time': computeCurve('goodput'),
      'inside-by-time': computeCurve('inside'),
    },
  };
}

/**
 * Counts are averaged over the last `tailFraction` of the run. Latencies cover the whole run, and `outage` covers
 * everything after the stall.
 */
export function computeRunMetrics(queue: QueueParameters, run: QueueRun, tailFraction: number): QueueMetrics {
  const computeTailMean = (counts: readonly number[]): number =>
    mean(counts.slice(-Math.round(counts.length * tailFraction)));
  const latencies = Float64Array.from(run.latenciesMs).toSorted();
  const goodputAfterStall = run.goodput.slice(Math.ceil((STALL_START_MS + (queue.stallMs ?? 0)) / 1000));
  return {
    sent: computeTailMean(run.sent),
    rejected: computeTailMean(run.rejected),
    finished: computeTailMean(run.finished),
    goodput: computeTailMean(run.goodput),
    inside: computeTailMean(run.inside),
    delayed: (100 * computeTailMean(run.delayed)) / (computeTailMean(run.sent) || 1),
    latency: mean(run.latenciesMs),
    p99: latencies[Math.floor(latencies.length * 0.99)] ?? 0,
    // The number of seconds, from the end of the stall onwards, whose goodput is below half the final arrival rate.
    outage: goodputAfterStall.filter((responseCount) => responseCount < (queue.laterPerSecond ?? queue.perSecond) / 2)
      .length,
  };
}

/** Returns each metric's [min, mean, max] across the runs. */
function computeRanges(metricsByRun: readonly QueueMetrics[]): QueueResult['figures'] {
  const ranges = Object.keys(metricsByRun[0] ?? {}).map((name): [string, [number, number, number]] => {
    const values = metricsByRun.map((metrics) => metrics[name] ?? 0);
    return [name, [roundToTenth(Math.min(...values)), roundToTenth(mean(values)), roundToTenth(Math.max(...values))]];
  });
  return Object.fromEntries(ranges);
}

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
const roundToTenth = (value: number): number => Math.round(value * 10) / 10;
