/**
 * Formulas from queueing theory for a queue's long-run behaviour. Near full load, a simulation of a few minutes would
 * be far from these values.
 */
import type { QueueParameters } from './queues-file.ts';

/**
 * Metrics by the names that the course quotes. `capacity`, `sent`, `rejected`, `finished` and `goodput` are per second.
 * `utilisation` and `delayed` (the share of requests that have to wait) are percentages. `latency` and `p99` are in
 * milliseconds. `needed` is a number of workers, and `inside` is the number of requests waiting or being processed.
 */
export type QueueMetrics = Readonly<Record<string, number>>;

/** Returns the average number of workers that the new requests keep busy. */
const computeOfferedLoad = ({ perSecond, workMs }: QueueParameters): number => (perSecond * workMs) / 1000;

/** Returns the metrics that follow directly from any queue's parameters. */
export const computeBasicMetrics = (queue: QueueParameters): QueueMetrics => ({
  capacity: (queue.workers * 1000) / queue.workMs,
  needed: computeOfferedLoad(queue),
  utilisation: (100 * computeOfferedLoad(queue)) / queue.workers,
});

/** Returns the queue's long-run metrics, or `undefined` if no formula applies and the queue has to be simulated. */
export function computeExactMetrics(queue: QueueParameters): QueueMetrics | undefined {
  const { perSecond, workers, workMs, isWorkFixed, limit, order = 'oldest' } = queue;
  const hasTimedEvents = [queue.timeoutMs, queue.retries, queue.skipsAfterMs, queue.stallMs].some(Boolean);
  if (hasTimedEvents || queue.laterPerSecond !== undefined || queue.isEmptied || order !== 'oldest') return undefined;
  const load = computeOfferedLoad(queue);
  // `limit` is the number of requests that may wait, so with 0, a request is rejected if every worker is busy.
  if (limit === 0) return { rejected: perSecond * computeErlangB(workers, load) };
  if (limit !== undefined || (isWorkFixed && workers > 1)) return undefined;
  // An overloaded queue grows without bound, so every request waits and there's no long-run latency.
  if (load >= workers) return { delayed: 100 };
  const waitProbability = computeErlangC(workers, load);
  const waitMs = (waitProbability * workMs) / (workers - load);
  // With one worker, a fixed work time halves the mean wait (the Pollaczek-Khinchine formula).
  const latency = workMs + (isWorkFixed ? waitMs / 2 : waitMs);
  return {
    delayed: 100 * waitProbability,
    latency,
    // Little's law.
    inside: (perSecond * latency) / 1000,
    // With one worker and exponentially distributed work times, the latency is exponentially distributed too.
    ...(workers === 1 && !isWorkFixed && { p99: latency * Math.log(100) }),
  };
}

/** Returns the proportion of requests that find every worker busy, when requests are rejected instead of queued. */
function computeErlangB(workers: number, load: number): number {
  let probability = 1;
  for (let workerCount = 1; workerCount <= workers; workerCount++) {
    probability = (load * probability) / (workerCount + load * probability);
  }
  return probability;
}

/** Returns the proportion of requests that find every worker busy, when every request can wait in the queue. */
function computeErlangC(workers: number, load: number): number {
  const rejectionProbability = computeErlangB(workers, load);
  return (workers * rejectionProbability) / (workers - load * (1 - rejectionProbability));
}
