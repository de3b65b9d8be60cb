/** The handover from the old service worker to the new one when the learner accepts an update. */
import { stopDownloads } from './downloads.ts';

declare const self: ServiceWorkerGlobalScope;

const QUIET_PERIOD_MS = 200;
const MAX_QUIET_ATTEMPTS = 15;
let requestCount = 0;

export function countRequest(): void {
  requestCount++;
}

/**
 * Prepares the old worker to be replaced: stops its downloads, then waits up to three seconds for its pages to stop
 * sending requests. Chromium only asks the old worker to stop once. If a request restarts the worker at that moment,
 * the update is delayed until it has been idle for 30 seconds.
 */
export async function prepareHandover(): Promise<void> {
  if (self.registration.waiting === null) return;
  stopDownloads();
  for (let attempt = 0; attempt < MAX_QUIET_ATTEMPTS; attempt++) {
    const previousCount = requestCount;
    await new Promise((resolve) => setTimeout(resolve, QUIET_PERIOD_MS));
    if (requestCount === previousCount) return;
  }
}

/**
 * Activates the new worker. `isPrepared` is whether the page has asked the old worker to run `prepareHandover`.
 *
 * Pages from version 1.0.0c or earlier never do, and they reload whenever the new worker takes over, even if that's
 * minutes later in the middle of a check. So an unprepared request is ignored if the old worker stays busy. The page
 * keeps showing its update button, and the learner can tap it again.
 */
export async function takeOver(isPrepared: boolean): Promise<void> {
  if (isPrepared || (await isLegacyWorkerIdle())) await self.skipWaiting();
}

const LEGACY_WORKER_TIMEOUT_MS = 3_000;

/**
 * Waits briefly for a worker from version 1.0.0c or earlier, which holds this lock while it deletes or downloads files
 * and can't be told to stop. Resolves with true immediately if there's no such worker, and with false on a timeout.
 */
export function isLegacyWorkerIdle(): Promise<boolean> {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), LEGACY_WORKER_TIMEOUT_MS);
  return navigator.locks
    .request(`quorum-files ${self.registration.scope}`, { signal: controller.signal }, () => true)
    .catch(() => false);
}
