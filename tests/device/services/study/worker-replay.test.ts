import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { replayInWorker, type ReplayWorker } from '#device/services/study/worker-replay.ts';
import { createRebuilder, type RebuildReply } from '#device/workers/log-replay.ts';
import { buildNextEvent, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';

/** Runs the worker's program on this thread. Messages are cloned, as they are between threads. */
function localWorker(): ReplayWorker & { isTerminated: boolean } {
  let hear = (_event: { readonly data: RebuildReply }): void => {};
  const handleRequest = createRebuilder((reply) => queueMicrotask(() => hear({ data: structuredClone(reply) })));
  const worker = {
    isTerminated: false,
    postMessage: (request: Parameters<typeof handleRequest>[0]) => handleRequest(structuredClone(request)),
    addEventListener: (type: string, listener: typeof hear) => {
      if (type === 'message') hear = listener;
    },
    terminate: () => {
      worker.isTerminated = true;
    },
  };
  return worker as ReplayWorker & { isTerminated: boolean };
}

test('a replay in a worker gives the same rows as a replay on this thread', async () => {
  await fc.assert(
    fc.asyncProperty(historyArbitrary, async ({ all }) => {
      expect(await replayInWorker(all, () => {}, localWorker)).toEqual(replayLog(all, fsrs));
    }),
    { numRuns: 30 },
  );
});

test('a long log is sent in slices with progress reported, and the worker is terminated at the end', async () => {
  const at = Date.UTC(2026, 2, 1, 12);
  const body = buildGradeEvent([], 'lease', 'good', at);
  const log = Array.from({ length: 11_000 }, (_, index) => ({
    ...buildNextEvent([], 'a', { ...body, card: `card-${index}` }, at + index),
    id: `a-${index + 1}-n`,
  }));
  const worker = localWorker();
  const told: number[] = [];
  const rows = await replayInWorker(
    log,
    (fraction) => told.push(fraction),
    () => worker,
  );
  expect(rows?.size).toBe(11_001);
  expect(told).toEqual([5000 / 11_000, 10_000 / 11_000]);
  expect(worker.isTerminated).toBe(true);
});

test('if there is no worker, or if it fails, the caller learns that it has to replay the log itself', async () => {
  expect(await replayInWorker([], () => {}, null)).toBeNull();
  const failing: ReplayWorker = {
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
      () => failing,
    ),
  ).toBeNull();
});
