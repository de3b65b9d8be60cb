/** Starts the workers that parse card files. */
import type { StartWorker } from '#device/services/call-worker.ts';
import type { TextTasks } from '#optional/card-files/worker/import/text-requests.ts';
import type { PackageTasks } from '#optional/card-files/worker/package-worker.ts';

export const startTextWorker: StartWorker<TextTasks> = () =>
  new Worker(new URL('../worker/import-worker.ts', import.meta.url), { type: 'module' });

export const startPackageWorker: StartWorker<PackageTasks> = () =>
  new Worker(new URL('../worker/package-worker.ts', import.meta.url), { type: 'module' });

/** `noReader` means that the worker's script couldn't be downloaded, or that the worker ran out of memory. */
export type ImportWorkerError = 'noReader' | 'unreadable';
