import { expect, test } from 'vitest';
import { computeRetryDelayMs } from '#optional/sync/services/sync-backoff.ts';
import type { SyncProblem } from '#optional/sync/services/sync-service.ts';

test.each<SyncProblem>([{ kind: 'no-worker' }, { kind: 'device', fault: { kind: 'denied' } }])(
  'a failure on the device itself, such as %j, is retried as soon as an outage is',
  (problem) => {
    const delaysMs = [0, 1, 20].map((count) => computeRetryDelayMs({ problem, at: 0, isRepeated: count > 0 }, count));
    expect(delaysMs).toEqual([30_000, 60_000, 1_800_000]);
  },
);
