import { onFreeze, waitForPageResume } from '#device/storage/frozen-page.ts';
import { isInterrupted } from '#device/storage/interruptible.ts';
import { askWorker, type TypedWorker } from './ask-worker.ts';

const FROZEN = Symbol('frozen');

/**
 * Like `askWorker`, for a worker that opens a database. It would be frozen with its page and keep its locks, so it is
 * terminated instead, and `ask` gets a new worker if the page comes back. An interrupted action gets `null` instead.
 */
export async function askStorageWorker<Request, Reply, Answer>(
  start: (() => TypedWorker<Request, Reply>) | null,
  ask: (worker: TypedWorker<Request, Reply>, resolve: (answer: Answer) => void) => void,
): Promise<Answer | null> {
  while (!isInterrupted()) {
    let stop = (): void => {};
    const answer = await askWorker<Request, Reply, Answer | typeof FROZEN>(start, (worker, resolve) => {
      stop = onFreeze(() => resolve(FROZEN));
      ask(worker, resolve);
    }).finally(() => stop());
    if (answer !== FROZEN) return answer;
    await waitForPageResume();
  }
  return null;
}
