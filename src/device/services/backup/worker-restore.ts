import type { Result } from '#base/result.ts';
import type { RestoreError, RestoreReport } from '#device/storage/restore-backup.ts';
import type { RestoreReply, RestoreRequest } from '#device/workers/log-worker.ts';
import { askStorageWorker } from '../ask-storage-worker.ts';
import type { TypedWorker } from '../ask-worker.ts';

export type RestoreWorker = TypedWorker<RestoreRequest, RestoreReply>;

const startRestoreWorker = (): RestoreWorker =>
  new Worker(new URL('../../workers/log-worker.ts', import.meta.url), { type: 'module' });

/**
 * Restores a backup in a worker. Resolves with `null` if the worker is unavailable or fails, so that the caller can
 * restore the backup itself. That's safe even if the worker had already finished, because merging a backup is
 * idempotent.
 */
export function restoreInWorker(
  request: RestoreRequest,
  onProgress: (fraction: number) => void,
  startWorker: (() => RestoreWorker) | null = startRestoreWorker,
): Promise<Result<RestoreReport, RestoreError> | null> {
  return askStorageWorker(startWorker, (worker, resolve) => {
    worker.addEventListener('message', ({ data }) => {
      if (data.kind === 'progress') onProgress(data.fraction);
      else resolve(data.restored);
    });
    worker.postMessage(request);
  });
}
