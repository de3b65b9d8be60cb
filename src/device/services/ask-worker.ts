/**
 * The subset of `Worker` that we use, so that tests can pass in a fake that runs the worker's code on the same thread.
 */
export interface TypedWorker<Request, Reply> {
  postMessage(request: Request): void;
  addEventListener(type: 'message', listener: (event: { readonly data: Reply }) => void): void;
  addEventListener(type: 'error' | 'messageerror', listener: () => void): void;
  terminate(): void;
}

/**
 * Starts a worker and passes it to `ask`, which sends the request and calls `resolve` with the result. The worker is
 * then terminated. Resolves with `null` if the worker can't start or fails, so that the caller can do the work itself.
 */
export async function askWorker<Request, Reply, Output>(
  startWorker: (() => TypedWorker<Request, Reply>) | null,
  ask: (worker: TypedWorker<Request, Reply>, resolve: (output: Output) => void) => void,
): Promise<Output | null> {
  const worker = tryToStart(startWorker);
  if (worker === null) return null;
  try {
    return await new Promise((resolve) => {
      worker.addEventListener('error', () => resolve(null));
      worker.addEventListener('messageerror', () => resolve(null));
      ask(worker, resolve);
    });
  } finally {
    worker.terminate();
  }
}

function tryToStart<StartedWorker>(startWorker: (() => StartedWorker) | null): StartedWorker | null {
  try {
    return startWorker && startWorker();
  } catch {
    // The worker is blocked by a security policy, or the browser is too old for it.
    return null;
  }
}
