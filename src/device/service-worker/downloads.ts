/**
 * Ends downloads, so that none can hold up an update. Even after `skipWaiting()`, a browser lets the new worker take
 * over only when the old one has finished all its events, and a request that gets no answer can last for minutes.
 */

/** How long the worker waits for one file that it stores. If that is not enough, the next page tries again. */
const FILE_MS = 60_000;
/** How long a download may take if it begins while this worker is about to be replaced. */
const LAST_FILE_MS = 2_000;

const running = new Set<AbortController>();
let isStopping = false;

/** The same request, but it is aborted when the learner accepts a new version, or else after `limitMs`. */
export function makeAbortable(request: Request, limitMs = FILE_MS): Request {
  const controller = new AbortController();
  running.add(controller);
  const end = (): void => {
    running.delete(controller);
    controller.abort();
  };
  setTimeout(end, isStopping ? LAST_FILE_MS : limitMs);
  return new Request(request, { signal: controller.signal });
}

/** Aborts all downloads. The next worker fetches whatever is still missing then. */
export function stopDownloads(): void {
  isStopping = true;
  for (const controller of running) controller.abort();
}

export const areDownloadsStopped = (): boolean => isStopping;
