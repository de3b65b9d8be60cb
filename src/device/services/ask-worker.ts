/** The part of a `Worker` that we use, so that tests can run the worker's program on their own thread. */
export interface TypedWorker<Request, Reply> {
  postMessage(request: Request): void;
  addEventListener(type: 'message', listener: (event: { readonly data: Reply }) => void): void;
  addEventListener(type: 'error' | 'messageerror', listener: () => void): void;
  terminate(): void;
}

/**
 * Starts a worker, and terminates it once `ask` has called `resolve`. Resolves with `null` if there is no worker or if
 * it fails, so that the caller can do the work itself.
 */
export async function askWorker<Request, Reply, Answer>(
  start: (() => TypedWorker<Request, Reply>) | null,
  ask: (worker: TypedWorker<Request, Reply>, resolve: (answer: Answer) => void) => void,
): Promise<Answer | null> {
  const worker = tryToStart(start);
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

function tryToStart<Started>(start: (() => Started) | null): Started | null {
  try {
    return start && start();
  } catch {
    // A security policy or an old browser does not allow the worker.
    return null;
  }
}
