/** Finds out whether the app would work without a network, and has the service worker fetch the files that were lost. */
import { href } from '#device/services/device/navigation-service.ts';
import { askServiceWorker } from './ask-service-worker.ts';

/** `incomplete` means that the missing files could not be downloaded, and `no-worker` that the app is not installed yet. */
export type OfflineReadiness = 'ready' | 'downloading' | 'incomplete' | 'no-worker' | 'unsupported';

/** Reports until the returned function is called. A worker of 1.0.0d or earlier does not answer, so nothing is reported. */
export function watchOfflineReadiness(report: (readiness: OfflineReadiness) => void): () => void {
  if (!('serviceWorker' in navigator)) {
    report('unsupported');
    return () => {};
  }
  const { serviceWorker } = navigator;
  const check = (): void => void checkFiles(report).catch(() => report('unsupported'));
  check();
  addEventListener('online', check);
  serviceWorker.addEventListener('controllerchange', check);
  return () => {
    removeEventListener('online', check);
    serviceWorker.removeEventListener('controllerchange', check);
  };
}

async function checkFiles(report: (readiness: OfflineReadiness) => void): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(href('/'));
  // The registration may belong to another site in a folder above this one.
  if (!registration?.active || registration.scope !== location.origin + href('/')) return report('no-worker');
  const ask = (type: string): Promise<unknown> => askServiceWorker(registration.active, { type });
  if (await ask('HAS_ALL_FILES')) return report('ready');
  report('downloading');
  await ask('COMPLETE_FILES');
  report((await ask('HAS_ALL_FILES')) ? 'ready' : 'incomplete');
}
