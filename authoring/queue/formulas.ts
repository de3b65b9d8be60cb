/** What queueing theory says about a queue in the long run. Near full load, a run of minutes would be far from that. */
import type { QueueParameters } from './queues-file.ts';

export type QueueMetrics = Readonly<Record<string, number>>;

/** How many workers the new requests keep busy on average. */
const offeredLoad = ({ perSecond, workMs }: QueueParameters): number => (perSecond * workMs) / 1000;

/** What follows from the parameters of any queue. */
export const computeBasicMetrics = (queue: QueueParameters): QueueMetrics => ({
  capacity: (queue.workers * 1000) / queue.workMs,
  needed: offeredLoad(queue),
  utilisation: (100 * offeredLoad(queue)) / queue.workers,
});

/** Absent if no formula fits the queue, which then has to be simulated. */
export function computeExactMetrics(queue: QueueParameters): QueueMetrics | undefined {
  const { perSecond, workers, workMs, isWorkFixed, limit, order = 'oldest' } = queue;
  const hasEvents = [queue.timeoutMs, queue.retries, queue.skipsAfterMs, queue.stallMs].some(Boolean);
  if (hasEvents || queue.laterPerSecond !== undefined || queue.isEmptied || order !== 'oldest') return undefined;
  const load = offeredLoad(queue);
  if (limit === 0) return { rejected: perSecond * erlangB(workers, load) };
  if (limit !== undefined || (isWorkFixed && workers > 1)) return undefined;
  // The queue grows without end, so it has no latency in the long run.
  if (load >= workers) return { delayed: 100 };
  const delayed = erlangC(workers, load);
  const waitMs = (delayed * workMs) / (workers - load);
  // With fixed work, one worker's queue is half as long (the Pollaczek-Khinchine formula).
  const latency = workMs + (isWorkFixed ? waitMs / 2 : waitMs);
  return {
    delayed: 100 * delayed,
    latency,
    inside: (perSecond * latency) / 1000,
    // With one worker and exponential work, the latency is exponential too.
    ...(workers === 1 && !isWorkFixed && { p99: latency * Math.log(100) }),
  };
}

/** The share of requests that find every worker busy, if nobody may wait. */
function erlangB(workers: number, load: number): number {
  let share = 1;
  for (let count = 1; count <= workers; count++) share = (load * share) / (count + load * share);
  return share;
}

/** The share of requests that find every worker busy, if they all wait. */
function erlangC(workers: number, load: number): number {
  const rejected = erlangB(workers, load);
  return (workers * rejected) / (workers - load * (1 - rejected));
}
