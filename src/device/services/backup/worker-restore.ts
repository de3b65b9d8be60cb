import type { LogTasks, RestoreRequest } from '#device/workers/log-worker.ts';
import { callWorker, type StartWorker } from '../call-worker.ts';
import { restartIfFrozen } from '../restart-if-frozen.ts';

const startLogWorker: StartWorker<LogTasks> = () =>
  new Worker(new URL('../../workers/log-worker.ts', import.meta.url), { type: 'module' });

/**
 * Restores a backup in a worker. Resolves with `null` if the worker fails, so that the caller can restore the backup
 * itself. That's safe even if the worker had already finished, because merging a backup is idempotent.
 */
export const restoreInWorker = (request: RestoreRequest, report: (fraction: number) => void) =>
  restartIfFrozen((signal) => callWorker(startLogWorker, 'restore', request, { report }, signal));
