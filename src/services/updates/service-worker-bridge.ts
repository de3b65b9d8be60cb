/** Registers the service worker, and learns from it when a newer version of the app is ready. */
import { Workbox } from 'workbox-window';
import type { Clock } from '#services/device/clock.ts';
import { href } from '#services/device/navigation-service.ts';
import { whenIdle } from '#services/device/when-idle.ts';
import { offlineFault } from './offline-fault.ts';
import { refusedFile } from './refused-file.ts';

const HOUR_MS = 60 * 60 * 1000;

/**
 * Registers the service worker. Each time a newer version is ready, calls `onReady` with a function that switches to
 * it.
 */
export async function registerServiceWorker(clock: Clock, onReady: (switchVersion: () => void) => void): Promise<void> {
  // The worker may now delete the files of older versions, unless another page still runs one of them.
  const registration = await navigator.serviceWorker.getRegistration(href('/')).catch(noteRefusal);
  registration?.active?.postMessage({ type: 'PAGE_STARTED' });
  const workbox = new Workbox(href('/sw.js'));
  workbox.addEventListener('waiting', () =>
    onReady(() => {
      // Reload only this tab. Another tab may be in the middle of a card, so it only offers the new version (see
      // `noticeOtherTabs`).
      workbox.addEventListener('controlling', () => location.reload());
      workbox.messageSkipWaiting();
    }),
  );
  noticeOtherTabs(() => onReady(() => location.reload()));
  if (!registration?.active) workbox.addEventListener('redundant', () => void noteFailedInstall());
  await workbox.register().catch(registration?.active ? undefined : noteRefusal);
  // The worker is ready once it has the whole core course. Only then does it fetch the optional content.
  void navigator.serviceWorker.ready.then(({ active }) => whenIdle(() => active?.postMessage({ type: 'PAGE_IDLE' })));
  checkOnReturn(clock, () => workbox.update());
}

async function noteFailedInstall(): Promise<void> {
  // A worker also becomes redundant when a newer one replaces it.
  if ((await navigator.serviceWorker.getRegistration(href('/')))?.active) return;
  const file = await refusedFile(1);
  offlineFault.value = file === null ? { kind: 'failed' } : { kind: 'changed', file };
}

/** Notes why the browser has not even begun to install the worker, and throws the error again. */
async function noteRefusal(error: unknown): Promise<never> {
  const script = await fetch(href('/sw.js')).catch(() => undefined);
  if (!script?.ok || !script.headers.get('content-type')?.includes('javascript'))
    offlineFault.value = { kind: 'failed' };
  else if (error instanceof DOMException) offlineFault.value = { kind: 'unsupported' };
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
function checkOnReturn(clock: Clock, check: () => Promise<void>): void {
  let checkedAt = clock.now().at;
  document.addEventListener('visibilitychange', () => {
    const { at } = clock.now();
    if (document.visibilityState !== 'visible' || at - checkedAt < HOUR_MS) return;
    checkedAt = at;
    // Without a network, the check fails. The next one is in an hour at the earliest.
    check().catch(() => {});
  });
}
