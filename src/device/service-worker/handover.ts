/** What the old worker and the new one do when the learner accepts an update. */
import { stopDownloads } from './downloads.ts';

declare const self: ServiceWorkerGlobalScope;

const QUIET_MS = 200;
const MOST_QUIET_TRIES = 15;
let requestCount = 0;

export function countRequest(): void {
  requestCount++;
}

/**
 * Makes the old worker ready to be replaced, and resolves once its pages have stopped sending requests. Chromium asks
 * the old worker only once to stop. If a request restarts it just then, the update has to wait for 30 idle seconds.
 */
export async function prepareHandover(): Promise<void> {
  if (self.registration.waiting === null) return;
  stopDownloads();
  for (let tries = 0; tries < MOST_QUIET_TRIES; tries++) {
    const before = requestCount;
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    if (requestCount === before) return;
  }
}

/**
 * Lets the new worker take over. A page of 1.0.0c or earlier prepares no handover, and it reloads whenever the switch
 * comes, even minutes later in the middle of a check. So its tap counts only if the switch can come at once. Otherwise
 * its button stays, and the learner can tap again.
 */
export async function takeOver(isPrepared: boolean): Promise<void> {
  if (isPrepared || (await isLegacyWorkerIdle())) await self.skipWaiting();
}

const EARLIER_WORKER_MS = 3_000;

/**
 * Waits briefly for a worker of 1.0.0c or earlier, which holds this lock while it deletes or downloads files, and
 * cannot be told to stop. Resolves with true at once if there is no such worker.
 */
export function isLegacyWorkerIdle(): Promise<boolean> {
  const patience = new AbortController();
  setTimeout(() => patience.abort(), EARLIER_WORKER_MS);
  return navigator.locks
    .request(`quorum-files ${self.registration.scope}`, { signal: patience.signal }, () => true)
    .catch(() => false);
}
