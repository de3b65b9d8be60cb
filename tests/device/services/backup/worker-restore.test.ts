import { expect, test, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { restoreInWorker } from '#device/services/backup/worker-restore.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapValue } from '#tests/support/stores.ts';
import { crash, stubWorker } from '#tests/support/stub-worker.ts';
import type { RestoreRequest } from '#device/workers/log-worker.ts';
import type { Reporter } from '#device/workers/serve-tasks.ts';

const request: RestoreRequest = { file: 'a backup', database: 'quorum', channel: 'quorum' };
const report = { added: 3, addedIds: ['a', 'b', 'c'], alreadyInLog: 0, ofUnknownKind: 0, leftOut: [], missing: 0 };
const clock = { now: () => ({ at: 1e12, offset: 0 }) };

test('a worker restores the backup, reports its progress, and is terminated at the end', async () => {
  const restore = vi.fn(async (_request: RestoreRequest, page: Reporter<number>) => {
    page.report(0.5);
    return ok(report);
  });
  const workers = stubWorker({ restore });
  const fractions: number[] = [];
  expect(await restoreInWorker(request, (fraction) => fractions.push(fraction))).toEqual(ok(report));
  expect(fractions).toEqual([0.5]);
  expect(restore).toHaveBeenCalledExactlyOnceWith(request, expect.anything());
  expect(workers).toMatchObject([{ isTerminated: true }]);
});

test('if the worker fails, the page restores the backup itself', async () => {
  const workers = stubWorker({ restore: crash });
  const source = createMemoryStore(createTokenCounter());
  await unwrapValue(source.append([{ kind: 'conceptKept', concept: 'lease' }], { at: 1e12, offset: 0 }));
  const { text } = await unwrapValue(createBackupService({ progress: source, clock }).exportBackup());
  const progress = createMemoryStore(() => 'other');
  const backup = createBackupService({
    progress,
    clock,
    restoreInWorker: (file, onProgress) => restoreInWorker({ ...request, file }, onProgress),
  });
  expect(await unwrapValue(backup.restore(text))).toMatchObject({ added: 1 });
  expect(workers).toMatchObject([{ isTerminated: true }]);
  expect(await unwrapValue(progress.rows('concept'))).toHaveLength(1);
});
