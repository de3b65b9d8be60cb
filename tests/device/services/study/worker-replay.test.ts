import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { replayInWorker } from '#device/services/study/worker-replay.ts';
import { replayPageLog } from '#device/workers/log-replay.ts';
import { buildNextEvent, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import { crash, stubWorker } from '#tests/support/stub-worker.ts';

test('a replay in a worker gives the same rows as a replay on this thread', async () => {
  stubWorker({ replayPageLog });
  await fc.assert(
    fc.property(historyArbitrary, async ({ all: allEvents }) => {
      expect(await replayInWorker(allEvents, () => {})).toEqual(replayLog(allEvents, fsrs));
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
  const workers = stubWorker({ replayPageLog });
  const fractions: number[] = [];
  const rows = await replayInWorker(log, (fraction) => fractions.push(fraction));
  // There's one row per card, plus one for the day.
  expect(rows?.size).toBe(11_001);
  // The worker reports its progress every 5,000 events (`EVENTS_PER_REPORT`).
  expect(fractions).toEqual([5000 / 11_000, 10_000 / 11_000]);
  expect(workers).toMatchObject([{ isTerminated: true }]);
});

test('if the worker fails, the result is null so that the caller replays the log itself', async () => {
  stubWorker({ replayPageLog: crash });
  expect(await replayInWorker([], () => {})).toBeNull();
});
