/** Checks the queueing formulas against published values, and the simulation against the formulas. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeExactMetrics } from '#authoring/queue/formulas.ts';
import { computeRunMetrics } from '#authoring/queue/results.ts';
import type { QueueParameters } from '#authoring/queue/queues-file.ts';
import { simulateQueue } from '#authoring/queue/simulation.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';

const singleWorkerQueue = (perSecond: number): QueueParameters => ({ perSecond, workers: 1, workMs: 10 });

/** `tolerance` is the relative error allowed for a run of this length. Runs vary most near full load. */
const knownResults: readonly [
  name: string,
  QueueParameters,
  metric: string,
  expected: number,
  seconds: number,
  tolerance: number,
][] = [
  ['M/M/1 at 50 %', singleWorkerQueue(50), 'latency', 20, 2000, 0.03],
  ['M/M/1 at 90 %', singleWorkerQueue(90), 'latency', 100, 6000, 0.08],
  ['M/M/1 at 95 %', singleWorkerQueue(95), 'latency', 200, 10_000, 0.12],
  ['the tail of M/M/1 at 90 %', singleWorkerQueue(90), 'p99', 460.5, 30_000, 0.12],
  ['Little’s law for M/M/1 at 90 %', singleWorkerQueue(90), 'inside', 9, 6000, 0.08],
  ['M/D/1 at 90 %', { ...singleWorkerQueue(90), isWorkFixed: true }, 'latency', 55, 6000, 0.06],
  ['Erlang C for 5 workers at half load', { perSecond: 250, workers: 5, workMs: 10 }, 'delayed', 13.04, 800, 0.06],
  ['Erlang C for 10 workers at half load', { perSecond: 500, workers: 10, workMs: 10 }, 'delayed', 3.61, 800, 0.08],
  [
    'Erlang B for 10 workers and a load of 8',
    { perSecond: 100, workers: 10, workMs: 80, limit: 0 },
    'rejected',
    12.17,
    2000,
    0.04,
  ],
];

test.each(knownResults)('the formula gives the known value for %s', (_, queue, metric, expected) => {
  expect(computeExactMetrics(queue)![metric]).toBeCloseTo(expected, 1);
});

test.each(sampleUntilRelease(knownResults, 3, ([, { perSecond }, , , seconds]) => perSecond * seconds <= 200_000))(
  '%s comes close to its known value in a long run',
  (_, queue, metric, expected, seconds, tolerance) => {
    // Simulate with seed 1, and average over the whole run.
    const metrics = computeRunMetrics(queue, simulateQueue(queue, 1, seconds), 1);
    expect(Math.abs(metrics[metric]! / expected - 1)).toBeLessThan(tolerance);
  },
);

const retryStorm: QueueParameters = {
  perSecond: 280,
  workers: 30,
  workMs: 100,
  timeoutMs: 1000,
  retries: 1,
  stallMs: 10_000,
};

test.each<[string, Partial<QueueParameters>, sent: number, goodput: number]>([
  ['no stall', { stallMs: 0 }, 280, 280],
  ['no protection', {}, 560, 0],
  ['jitter', { jitterMs: 10_000 }, 560, 0],
  ['a budget of a tenth', { budget: 0.1 }, 308, 0],
  ['skipping what has expired', { skipsAfterMs: 1000 }, 554, 11],
  ['no retries', { retries: 0 }, 280, 280],
  ['a limit of 600', { limit: 600 }, 560, 0],
  ['a limit of 100', { limit: 100 }, 280, 280],
  ['the newest first', { order: 'newest' }, 285, 280],
  ['a load of 160', { perSecond: 160 }, 320, 0],
  ['a load of 140', { perSecond: 140 }, 140, 140],
  ['a later cut to 140', { laterPerSecond: 140 }, 280, 0],
  ['a later cut to 140 and an emptied queue', { laterPerSecond: 140, isEmptied: true }, 140, 140],
])(
  'minutes after a stall with %s, the shop settles into the state that its load predicts',
  (_, overrides, sent, goodput) => {
    const queue = { ...retryStorm, ...overrides };
    // Simulate 300 seconds with seed 1, and average over the last tenth.
    const metrics = computeRunMetrics(queue, simulateQueue(queue, 1, 300), 0.1);
    expect(Math.abs(metrics['sent']! - sent)).toBeLessThanOrEqual(sent * 0.04);
    expect(Math.abs(metrics['goodput']! - goodput)).toBeLessThanOrEqual(goodput === 0 ? 0 : 3 + goodput * 0.04);
  },
);

const anyQueue = fc.record(
  {
    perSecond: fc.integer({ min: 1, max: 60 }),
    workers: fc.integer({ min: 1, max: 4 }),
    workMs: fc.integer({ min: 10, max: 200 }),
    timeoutMs: fc.integer({ min: 50, max: 2000 }),
    retries: fc.integer({ min: 0, max: 3 }),
    jitterMs: fc.integer({ min: 0, max: 2000 }),
    budget: fc.constantFrom(0, 0.1, 1),
    limit: fc.integer({ min: 0, max: 20 }),
    order: fc.constantFrom('oldest' as const, 'newest' as const),
    stallMs: fc.integer({ min: 0, max: 5000 }),
  },
  { requiredKeys: ['perSecond', 'workers', 'workMs'] },
);
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

test('a seed always gives the same run, which accounts for every attempt and never exceeds a limit', async () => {
  await fc.assert(
    fc.property(anyQueue, fc.nat(), (queue, seed) => {
      const run = simulateQueue(queue, seed, 30);
      expect(simulateQueue(queue, seed, 30).sent).toEqual(run.sent);
      const [sent, rejected, finished] = [run.sent, run.rejected, run.finished].map((counts) =>
        sum(counts.slice(0, -1)),
      );
      // Every attempt that was sent has been rejected, has finished or is still inside the system.
      expect(sent! - rejected! - finished!).toBe(run.inside.at(-1));
      expect(sum(run.goodput)).toBeLessThanOrEqual(sum(run.finished));
      expect(Math.max(...run.inside)).toBeLessThanOrEqual(queue.workers + (queue.limit ?? Infinity));
    }),
    { seed: 1, numRuns: 60 },
  );
});
