/** Registers the service worker, and detects when a newer version of the app is ready. */
import type { Clock } from '#device/services/browser/clock.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { askServiceWorker } from './ask-service-worker.ts';
import { getStartScriptUrl } from './chunk-reload.ts';
import { offlineError } from './offline-error.ts';
import { findRefusedFile } from './refused-file.ts';

const HOUR_MS = 60 * 60 * 1000;

/**
 * Registers the service worker. Each time a newer version is ready, calls `onReady` with a function that activates that
 * version's worker, so that a reload opens the new version.
 */
export async function registerServiceWorker(
  clock: Clock,
  onReady: (activate: () => Promise<void>) => void,
): Promise<void> {
  const registration = await getOrCreateRegistration();
  if (registration === null) return;
  const offerUpdate = (): void => {
    // A page without a controlling worker was loaded from the network, so it's already the newest version.
    if (navigator.serviceWorker.controller !== null) onReady(() => activateWaitingWorker(registration));
  };
  const watchInstall = (): void => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => {
      if (installing.state === 'installed' && registration.active !== null) offerUpdate();
      if (installing.state === 'redundant') void recordInstallFailure();
    });
  };
  registration.addEventListener('updatefound', watchInstall);
  watchInstall();
  if (registration.waiting !== null && registration.active !== null) offerUpdate();
  watchForReplacement(offerUpdate);
  checkForUpdateOnReturn(clock, () => registration.update());

  if (registration.active === null) {
    // The worker takes control once it has cached the whole core course. It mustn't fetch optional content before then.
    await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve));
    await new Promise<void>((resolve) => whenIdle(resolve));
  }
  // A newer worker may have taken over before this code loaded. The only sign of that is a reply of `false`, which
  // means that the worker's version isn't this page's.
  const message = { type: 'PAGE_RUNS', startScript: getStartScriptUrl(), database: storageName('database') };
  if ((await askServiceWorker(registration.active, message)) === false) offerUpdate();
}

/**
 * Only calls `register` if necessary, because it waits for any install in progress, whose downloads may stall. Returns
 * `null` if this page's worker has unregistered itself to make way for another server (see
 * `src/device/service-worker/shared-port.ts`), because registering it again would undo that.
 */
async function getOrCreateRegistration(): Promise<ServiceWorkerRegistration | null> {
  const existingRegistration = await navigator.serviceWorker
    .getRegistration(href('/'))
    .catch(recordRegistrationFailure);
  if (existingRegistration && isOursAndActive(existingRegistration)) return existingRegistration;
  if (navigator.serviceWorker.controller?.scriptURL === location.origin + href('/sw.js')) return null;
  return navigator.serviceWorker.register(href('/sw.js')).catch(recordRegistrationFailure);
}

/** The registration that the browser finds may belong to another site in a parent folder. */
const isOursAndActive = (registration: ServiceWorkerRegistration | undefined): boolean =>
  Boolean(registration?.active) && registration?.scope === location.origin + href('/');

/**
 * How long to wait for the old worker to reply to `PREPARE_HANDOVER`. It needs three seconds at most, but the update
 * must go ahead even if the reply never comes.
 */
const HANDOVER_TIMEOUT_MS = 5_000;

/** Resolves once the waiting worker has taken over. If another tab has already switched, no worker is waiting. */
async function activateWaitingWorker(registration: ServiceWorkerRegistration): Promise<void> {
  if (registration.waiting === null) return;
  await Promise.race([
    askServiceWorker(registration.active, { type: 'PREPARE_HANDOVER' }),
    new Promise((resolve) => setTimeout(resolve, HANDOVER_TIMEOUT_MS)),
  ]);
  // Don't send the old worker anything after this point, because that would keep it running.
  const { waiting } = registration;
  if (waiting?.state !== 'installed') return;
  waiting.postMessage({ type: 'SKIP_WAITING' });
  const state = await new Promise((resolve) => waiting.addEventListener('statechange', () => resolve(waiting.state)));
  // An even newer version has replaced the waiting worker, so activate that one instead.
  if (state === 'redundant') await activateWaitingWorker(registration);
}

/** Sets `offlineError` after an install has been abandoned, unless the app already has an active worker. */
async function recordInstallFailure(): Promise<void> {
  // If a worker is active, the app still works offline, and a newer worker may simply have replaced this one.
  if (isOursAndActive(await navigator.serviceWorker.getRegistration(href('/')))) return;
  const file = await findRefusedFile(1);
  offlineError.value = file === null ? { kind: 'failed' } : { kind: 'changed', file };
}

/**
 * Works out why the browser didn't even start installing the worker, and always rethrows. Sets `offlineError` to
 * `failed` if the host doesn't serve the script, or to `unsupported` if it does and `error` is a `DOMException`.
 */
async function recordRegistrationFailure(error: unknown): Promise<never> {
  const scriptResponse = await fetch(href('/sw.js')).catch(() => undefined);
  if (!scriptResponse?.ok || !scriptResponse.headers.get('content-type')?.includes('javascript')) {
    offlineError.value = { kind: 'failed' };
  } else if (error instanceof DOMException) offlineError.value = { kind: 'unsupported' };
  throw error;
}

/**
 * Calls `onReplaced` when another tab switches to a new version. This page keeps running the old version, and the new
 * worker keeps the files that the page needs.
 */
function watchForReplacement(onReplaced: () => void): void {
  let hadServiceWorker = navigator.serviceWorker.controller !== null;
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    // A page's first worker isn't replacing an older one.
    if (hadServiceWorker) onReplaced();
    hadServiceWorker = true;
  });
}

/**
 * Checks for a new version when the learner returns to the page, at most once an hour. Browsers only check on page
 * load, and the app can stay open for days.
 */
function checkForUpdateOnReturn(clock: Clock, checkForUpdate: () => Promise<unknown>): void {
  let lastCheckedAt = clock.now().at;
  document.addEventListener('visibilitychange', () => {
    const { at } = clock.now();
    // `Math.abs` allows for a clock that has been set back.
    if (document.visibilityState !== 'visible' || Math.abs(at - lastCheckedAt) < HOUR_MS) return;
    lastCheckedAt = at;
    // The check fails when offline. The next one is at least an hour away.
    checkForUpdate().catch(() => {});
  });
}
