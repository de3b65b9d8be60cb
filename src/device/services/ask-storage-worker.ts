import { onFreeze, waitForPageResume } from '#device/page-freeze/freeze-events.ts';
import { isInterrupted } from '#device/page-freeze/interruptible.ts';
import { askWorker, type TypedWorker } from './ask-worker.ts';

const FROZEN = Symbol('frozen');

/**
 * Like `askWorker`, but for a worker that opens a database. If the page is frozen, the worker would freeze too while
 * holding its locks, so we terminate it and call `ask` again with a new worker when the page resumes. Inside
 * `runInterruptibleAction`, this resolves with `null` instead of retrying.
 */
export async function askStorageWorker<Request, Reply, Output>(
  startWorker: (() => TypedWorker<Request, Reply>) | null,
  ask: (worker: TypedWorker<Request, Reply>, resolve: (output: Output) => void) => void,
): Promise<Output | null> {
  while (!isInterrupted()) {
    let unsubscribe = (): void => {};
    const output = await askWorker<Request, Reply, Output | typeof FROZEN>(startWorker, (worker, resolve) => {
      unsubscribe = onFreeze(() => resolve(FROZEN));
      ask(worker, resolve);
    }).finally(() => unsubscribe());
    if (output !== FROZEN) return output;
    await waitForPageResume();
  }
  return null;
}
