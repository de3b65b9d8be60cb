import type { Asker, PageMessage, Reporter, WorkerMessage, WorkerTasks } from '#device/workers/serve-tasks.ts';

/** Starts a worker that serves `Tasks`. The `tasks` property never exists, and only carries their types. */
export type StartWorker<Tasks> = () => Worker & { readonly tasks?: Tasks };

/**
 * Runs one task in a new worker, and then terminates the worker to free its memory. `page` has the callbacks that the
 * task expects. Nothing is reported after `signal` has aborted.
 *
 * Resolves with the task's answer. Resolves with `null` if the signal aborts, the task throws, or the worker can't be
 * loaded or crashes. Rejects if `page.ask` does.
 */
export async function callWorker<Tasks extends WorkerTasks, Name extends keyof Tasks & string>(
  startWorker: StartWorker<Tasks>,
  task: Name,
  request: Parameters<Tasks[Name]>[0],
  page: Parameters<Tasks[Name]>[1],
  signal?: AbortSignal,
): Promise<Awaited<ReturnType<Tasks[Name]>> | null> {
  const worker = signal?.aborted ? null : tryToStart(startWorker);
  if (worker === null) return null;
  const callbacks = page as unknown as Reporter<unknown> & Asker<unknown, unknown>;
  const send = (message: PageMessage): void => worker.postMessage(message);
  let responseQueue = Promise.resolve();
  try {
    return await new Promise((resolve, reject) => {
      signal?.addEventListener('abort', () => resolve(null));
      worker.addEventListener('error', () => resolve(null));
      worker.addEventListener('messageerror', () => resolve(null));
      worker.addEventListener('message', ({ data }: MessageEvent<WorkerMessage>) => {
        if (signal?.aborted) return;
        if (data.kind === 'answer') return resolve(data.answer as Awaited<ReturnType<Tasks[Name]>>);
        if (data.kind === 'report') return callbacks.report(data.report);
        responseQueue = responseQueue
          .then(async () => send({ kind: 'response', response: await callbacks.ask(data.question) }))
          .catch(reject);
      });
      send({ kind: 'call', task, request });
    });
  } finally {
    worker.terminate();
  }
}

function tryToStart(startWorker: () => Worker): Worker | null {
  try {
    return startWorker();
  } catch {
    // A browser may throw instead of firing `error` if a security policy blocks the worker.
    return null;
  }
}
