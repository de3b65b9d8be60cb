/** Checks whether the app would work offline, and asks the service worker to download any missing files. */
import { href } from '#device/services/browser/navigation-service.ts';
import { askServiceWorker } from './ask-service-worker.ts';

/**
 * `incomplete` means that the missing files couldn't be downloaded. `no-worker` means that the app isn't installed yet.
 */
export type OfflineReadiness = 'ready' | 'downloading' | 'incomplete' | 'no-worker' | 'unsupported';

/**
 * Calls `report` with the readiness until the returned function is called.
 *
 * The service worker doesn't know which on-demand files the learner's cards need. `cacheCardFiles` downloads those, and
 * resolves with whether they're all cached.
 */
export function watchOfflineReadiness(
  report: (readiness: OfflineReadiness) => void,
  cacheCardFiles: () => Promise<boolean>,
): () => void {
  if (!('serviceWorker' in navigator)) {
    report('unsupported');
    return () => {};
  }
  const { serviceWorker } = navigator;
  const check = (): void => void checkFiles(report, cacheCardFiles).catch(() => report('unsupported'));
  check();
  addEventListener('online', check);
  serviceWorker.addEventListener('controllerchange', check);
  return () => {
    removeEventListener('online', check);
    serviceWorker.removeEventListener('controllerchange', check);
  };
}

async function checkFiles(
  report: (readiness: OfflineReadiness) => void,
  cacheCardFiles: () => Promise<boolean>,
): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(href('/'));
  // The registration may belong to another site in a parent folder.
  if (!registration?.active || registration.scope !== location.origin + href('/')) return report('no-worker');
  const ask = (type: string): Promise<unknown> => askServiceWorker(registration.active, { type });
  if (!(await ask('HAS_ALL_FILES'))) {
    report('downloading');
    await ask('COMPLETE_FILES');
    if (!(await ask('HAS_ALL_FILES'))) return report('incomplete');
  }
  report((await cacheCardFiles()) ? 'ready' : 'incomplete');
}
