import { expect, test } from 'vitest';
import { ok } from '#base/result.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { restoreInWorker, type RestoreWorker } from '#device/services/backup/worker-restore.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapValue } from '#tests/support/stores.ts';
import type { RestoreReply, RestoreRequest } from '#device/workers/log-worker.ts';

const request: RestoreRequest = { file: 'a backup', database: 'quorum', channel: 'quorum' };
const report = { added: 3, addedIds: ['a', 'b', 'c'], alreadyInLog: 0, ofUnknownKind: 0, leftOut: [], missing: 0 };
const clock = { now: () => ({ at: 1e12, offset: 0 }) };

/**
 * Returns a fake worker that responds to a request with `replies`, or with an error event. It records the requests in
 * `requests`.
 */
function createFakeWorker(replies: readonly RestoreReply[] | 'error') {
  const listeners = new Map<string, (event: { readonly data: RestoreReply }) => void>();
  const worker = {
    requests: [] as RestoreRequest[],
    isTerminated: false,
    addEventListener: (type: string, listener: (event: { readonly data: RestoreReply }) => void) => {
      listeners.set(type, listener);
    },
    postMessage: (receivedRequest: RestoreRequest) => {
      worker.requests.push(receivedRequest);
      queueMicrotask(() => {
        // `data` is only here to satisfy the listener's type.
        if (replies === 'error') listeners.get('error')?.({ data: { kind: 'progress', fraction: 0 } });
        else for (const data of replies) listeners.get('message')?.({ data });
      });
    },
    terminate: () => {
      worker.isTerminated = true;
    },
  };
  return worker as RestoreWorker & typeof worker;
}

test('a worker restores the backup, reports its progress, and is terminated at the end', async () => {
  const worker = createFakeWorker([
    { kind: 'progress', fraction: 0.5 },
    { kind: 'restored', restored: ok(report) },
  ]);
  const fractions: number[] = [];
  const result = await restoreInWorker(
    request,
    (fraction) => fractions.push(fraction),
    () => worker,
  );
  expect(result).toEqual(ok(report));
  expect(fractions).toEqual([0.5]);
  expect(worker.requests).toEqual([request]);
  expect(worker.isTerminated).toBe(true);
});

test('if there is no worker, or if it fails, the page restores the backup itself', async () => {
  expect(await restoreInWorker(request, () => {}, null)).toBeNull();
  const failingWorker = createFakeWorker('error');
  const source = createMemoryStore(createTokenCounter());
  await unwrapValue(source.append([{ kind: 'conceptKept', concept: 'lease' }], { at: 1e12, offset: 0 }));
  const { text } = await unwrapValue(createBackupService({ progress: source, clock }).exportBackup());
  const progress = createMemoryStore(() => 'other');
  const backup = createBackupService({
    progress,
    clock,
    restoreInWorker: (file, onProgress) => restoreInWorker({ ...request, file }, onProgress, () => failingWorker),
  });
  expect(await unwrapValue(backup.restore(text))).toMatchObject({ added: 1 });
  expect(failingWorker.isTerminated).toBe(true);
  expect(await unwrapValue(progress.rows('concept'))).toHaveLength(1);
});
