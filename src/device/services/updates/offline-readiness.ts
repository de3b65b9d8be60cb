/** Checks whether the app would work offline, and asks the service worker to download any missing files. */
import { href } from '#device/services/browser/navigation-service.ts';
import { askServiceWorker } from './ask-service-worker.ts';
import { findOptionalParts, type OptionalPart } from './optional-parts.ts';

/**
 * `incomplete` means that the missing files couldn't be downloaded. `no-worker` means that the app isn't installed yet.
 */
export type OfflineReadiness = 'ready' | 'downloading' | 'incomplete' | 'no-worker' | 'unsupported';

export interface OfflineStatus {
  readonly readiness: OfflineReadiness;
  /** Present if these are known to be the only parts that are missing. */
  readonly missingParts?: readonly OptionalPart[];
}

/**
 * Calls `report` with the status until the returned function is called.
 *
 * The service worker doesn't know which on-demand files the learner's cards need. `cacheCardFiles` downloads those, and
 * resolves with whether they're all cached.
 */
export function watchOfflineReadiness(
  report: (status: OfflineStatus) => void,
  cacheCardFiles: () => Promise<boolean>,
): () => void {
  if (!('serviceWorker' in navigator)) {
    report({ readiness: 'unsupported' });
    return () => {};
  }
  const { serviceWorker } = navigator;
  const check = (): void => void checkFiles(report, cacheCardFiles).catch(() => report({ readiness: 'unsupported' }));
  check();
  addEventListener('online', check);
  serviceWorker.addEventListener('controllerchange', check);
  return () => {
    removeEventListener('online', check);
    serviceWorker.removeEventListener('controllerchange', check);
  };
}

async function checkFiles(
  report: (status: OfflineStatus) => void,
  cacheCardFiles: () => Promise<boolean>,
): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(href('/'));
  // The registration may belong to another site in a parent folder.
  if (!registration?.active || registration.scope !== location.origin + href('/')) {
    return report({ readiness: 'no-worker' });
  }
  const ask = (type: string): Promise<unknown> => askServiceWorker(registration.active, { type });
  const missingParts = new Set<OptionalPart>();
  if (!(await ask('HAS_ALL_FILES'))) {
    report({ readiness: 'downloading' });
    const missingUrls = await ask('COMPLETE_FILES');
    if (!(await ask('HAS_ALL_FILES'))) {
      const parts = Array.isArray(missingUrls) ? findOptionalParts(missingUrls) : null;
      if (!parts?.length) return report({ readiness: 'incomplete' });
      for (const part of parts) missingParts.add(part);
    }
  }
  if (!(await cacheCardFiles())) missingParts.add('formulas');
  report(
    missingParts.size === 0 ? { readiness: 'ready' } : { readiness: 'incomplete', missingParts: [...missingParts] },
  );
}
