/**
 * Makes downloads abortable, so that they can't delay an update. Even after `skipWaiting()`, the browser only activates
 * the new worker once the old one has finished all its events, and a request with no response can hang for minutes.
 */

/** The default timeout for a file that's being cached. If a download times out, the next page load retries it. */
const DOWNLOAD_TIMEOUT_MS = 60_000;
/** The timeout for a download that starts when this worker is about to be replaced. */
const HANDOVER_DOWNLOAD_TIMEOUT_MS = 2_000;

const activeDownloads = new Set<AbortController>();
let isStopping = false;

/**
 * Returns a copy of the request that's aborted when the learner accepts an update, or after `timeoutMs`. Once
 * `stopDownloads` has been called, a much shorter timeout applies.
 */
export function makeAbortable(request: Request, timeoutMs = DOWNLOAD_TIMEOUT_MS): Request {
  const controller = new AbortController();
  activeDownloads.add(controller);
  const abort = (): void => {
    activeDownloads.delete(controller);
    controller.abort();
  };
  setTimeout(abort, isStopping ? HANDOVER_DOWNLOAD_TIMEOUT_MS : timeoutMs);
  return new Request(request, { signal: controller.signal });
}

/** Aborts the running downloads. The next service worker fetches any files that are still missing. */
export function stopDownloads(): void {
  isStopping = true;
  for (const controller of activeDownloads) controller.abort();
}

/**
 * Waits for `downloads`, but aborts them after `timeoutMs`. It wouldn't be enough to stop waiting, because Workbox keeps
 * the event alive until each download has ended.
 */
export async function stopDownloadsAfter(timeoutMs: number, downloads: Promise<void>): Promise<void> {
  const timer = setTimeout(stopDownloads, timeoutMs);
  await downloads;
  clearTimeout(timer);
  isStopping = false;
}

export const areDownloadsStopped = (): boolean => isStopping;
