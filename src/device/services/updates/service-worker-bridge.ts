/** Registers the service worker, and learns from it when a newer version of the app is ready. */
import type { Clock } from '#device/services/device/clock.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import { askServiceWorker } from './ask-service-worker.ts';
import { startScript } from './chunk-reload.ts';
import { offlineError } from './offline-error.ts';
import { findRefusedFile } from './refused-file.ts';

const HOUR_MS = 60 * 60 * 1000;

/**
 * Registers the service worker. Each time a newer version is ready, calls `onReady` with a function that puts its worker
 * in charge, so that a reload opens that version.
 */
export async function registerServiceWorker(
  clock: Clock,
  onReady: (activate: () => Promise<void>) => void,
): Promise<void> {
  const registration = await ownRegistration();
  const offer = (): void => {
    // A page without a worker came from the network, so it is the newest version already.
    if (navigator.serviceWorker.controller !== null) onReady(() => activateWaiting(registration));
  };
  const followInstall = (): void => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => {
      if (installing.state === 'installed' && registration.active !== null) offer();
      if (installing.state === 'redundant') void noteFailedInstall();
    });
  };
  registration.addEventListener('updatefound', followInstall);
  followInstall();
  if (registration.waiting !== null && registration.active !== null) offer();
  noticeOtherTabs(offer);
  checkOnReturn(clock, () => registration.update());

  if (registration.active === null) {
    // The worker is ready once it has the whole core course. Only then may it fetch the optional content.
    await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve));
    await new Promise<void>((resolve) => whenIdle(resolve));
  }
  // A newer worker may have taken over before this code was loaded, and only its answer shows that.
  if ((await askServiceWorker(registration.active, { type: 'PAGE_RUNS', startScript: startScript() })) === false) {
    offer();
  }
}

/** Registers only if it has to, because `register` waits for a running install, whose downloads may stall. */
async function ownRegistration(): Promise<ServiceWorkerRegistration> {
  const found = await navigator.serviceWorker.getRegistration(href('/')).catch(noteRefusal);
  if (found && isOursAndActive(found)) return found;
  return navigator.serviceWorker.register(href('/sw.js')).catch(noteRefusal);
}

/** The registration that a browser finds may belong to another site in a folder above this one. */
const isOursAndActive = (found: ServiceWorkerRegistration | undefined): boolean =>
  Boolean(found?.active) && found?.scope === location.origin + href('/');

/** The old worker needs three seconds at most, but that of 1.0.0c never answers. */
const HANDOVER_MS = 5_000;

/** Resolves once the waiting worker has taken over. If another tab has switched already, none waits. */
async function activateWaiting(registration: ServiceWorkerRegistration): Promise<void> {
  if (registration.waiting === null) return;
  await Promise.race([
    askServiceWorker(registration.active, { type: 'PREPARE_HANDOVER' }),
    new Promise((resolve) => setTimeout(resolve, HANDOVER_MS)),
  ]);
  // From here on, send nothing to the old worker, because that would keep it running.
  const { waiting } = registration;
  if (waiting?.state !== 'installed') return;
  waiting.postMessage({ type: 'SKIP_WAITING', isPrepared: true });
  const state = await new Promise((resolve) => waiting.addEventListener('statechange', () => resolve(waiting.state)));
  // An even newer version has taken its place.
  if (state === 'redundant') await activateWaiting(registration);
}

async function noteFailedInstall(): Promise<void> {
  // A worker also becomes redundant when a newer one replaces it.
  if (isOursAndActive(await navigator.serviceWorker.getRegistration(href('/')))) return;
  const file = await findRefusedFile(1);
  offlineError.value = file === null ? { kind: 'failed' } : { kind: 'changed', file };
}

/** Notes why the browser has not even begun to install the worker, and throws the error again. */
async function noteRefusal(error: unknown): Promise<never> {
  const script = await fetch(href('/sw.js')).catch(() => undefined);
  if (!script?.ok || !script.headers.get('content-type')?.includes('javascript')) {
    offlineError.value = { kind: 'failed' };
  } else if (error instanceof DOMException) offlineError.value = { kind: 'unsupported' };
  throw error;
}

/**
 * Notices when another tab has switched to a new version. This page still runs the old version, and the new worker
 * keeps the files that it needs.
 */
function noticeOtherTabs(onReplaced: () => void): void {
  let hadServiceWorker = navigator.serviceWorker.controller !== null;
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    // The first worker of a page does not replace an older one.
    if (hadServiceWorker) onReplaced();
    hadServiceWorker = true;
  });
}

/**
 * Checks for a new version when the learner returns to the page. Browsers do so only when a page is loaded, and an app
 * can stay open for days.
 */
function checkOnReturn(clock: Clock, check: () => Promise<unknown>): void {
  let checkedAt = clock.now().at;
  document.addEventListener('visibilitychange', () => {
    const { at } = clock.now();
    if (document.visibilityState !== 'visible' || at - checkedAt < HOUR_MS) return;
    checkedAt = at;
    // Without a network, the check fails. The next one is in an hour at the earliest.
    check().catch(() => {});
  });
}
