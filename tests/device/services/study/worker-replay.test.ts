import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { replayInWorker, type ReplayWorker } from '#device/services/study/worker-replay.ts';
import { createRebuilder, type RebuildReply } from '#device/workers/log-replay.ts';
import { buildNextEvent, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';

/** Runs the worker's code on this thread. Messages are cloned, as they are between threads. */
function createLocalWorker(): ReplayWorker & { isTerminated: boolean } {
  let onMessage = (_event: { readonly data: RebuildReply }): void => {};
  const handleRequest = createRebuilder((reply) => queueMicrotask(() => onMessage({ data: structuredClone(reply) })));
  const worker = {
    isTerminated: false,
    postMessage: (request: Parameters<typeof handleRequest>[0]) => handleRequest(structuredClone(request)),
    addEventListener: (type: string, listener: typeof onMessage) => {
      if (type === 'message') onMessage = listener;
    },
    terminate: () => {
      worker.isTerminated = true;
    },
  };
  return worker as ReplayWorker & { isTerminated: boolean };
}

test('a replay in a worker gives the same rows as a replay on this thread', async () => {
  await fc.assert(
    fc.asyncProperty(historyArbitrary, async ({ all: allEvents }) => {
      expect(await replayInWorker(allEvents, () => {}, createLocalWorker)).toEqual(replayLog(allEvents, fsrs));
    }),
    { numRuns: 30 },
  );
});

test('a long log is sent in chunks, progress is reported, and the worker is terminated at the end', async () => {
  const startMs = Date.UTC(2026, 2, 1, 12);
  const body = buildGradeEvent([], 'lease', 'good', startMs);
  const log = Array.from({ length: 11_000 }, (_, index) => ({
    ...buildNextEvent([], 'a', { ...body, card: `card-${index}` }, startMs + index),
    id: `a-${index + 1}-n`,
  }));
  const worker = createLocalWorker();
  const fractions: number[] = [];
  const rows = await replayInWorker(
    log,
    (fraction) => fractions.push(fraction),
    () => worker,
  );
  // There's one row per card, plus one for the day.
  expect(rows?.size).toBe(11_001);
  // The worker reports its progress every 5,000 events (`EVENTS_PER_REPLY`).
  expect(fractions).toEqual([5000 / 11_000, 10_000 / 11_000]);
  expect(worker.isTerminated).toBe(true);
});

test('if there is no worker, or if it fails, the result is null so that the caller replays the log itself', async () => {
  expect(await replayInWorker([], () => {}, null)).toBeNull();
  const failingWorker: ReplayWorker = {
    postMessage: () => {},
    addEventListener: (type: string, listener: unknown) => {
      if (type === 'error') queueMicrotask(listener as () => void);
    },
    terminate: () => {},
  };
  expect(
    await replayInWorker(
      [],
      () => {},
      () => failingWorker,
    ),
  ).toBeNull();
});
