/**
 * Notifies the page of new versions of the app, and switches to them. The code that talks to the service worker is
 * loaded once the page is idle.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import { clearReloadFlags } from './chunk-reload.ts';
import { offlineError } from './offline-error.ts';
import type { Clock } from '#device/services/browser/clock.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';

export interface UpdateService {
  /** True when a newer version has been downloaded and is ready to use. */
  readonly updateReady: ReadonlySignal<boolean>;
  /** Registers the service worker, once the page has loaded and is idle. Does nothing in development. */
  readonly register: () => void;
  /** Activates the newer version, so that a reload opens it. How long that takes is up to the browser. */
  readonly activate: () => Promise<void>;
  readonly reload: () => void;
}

export function createUpdateService(clock: Clock): UpdateService {
  const updateReady = signal(false);
  // Does nothing until a newer version is ready, when it's replaced.
  let activateWaitingVersion = (): Promise<void> => Promise.resolve();

  const loadAndRegister = async () => {
    // The page has started successfully, so it may reload itself again if a chunk goes missing later.
    clearReloadFlags();
    const { registerServiceWorker } = await import('./service-worker-bridge.ts').catch(recordMissingCode);
    await registerServiceWorker(clock, (activateNewVersion) => {
      activateWaitingVersion = activateNewVersion;
      updateReady.value = true;
    });
  };

  return {
    updateReady,
    register: () => {
      if (import.meta.env.DEV) return;
      // A failed registration is ignored, because the app still works and the next page load tries again. Missing
      // support is only reported in a secure context. Over plain HTTP, the install instructions already explain that
      // offline use needs HTTPS.
      if ('serviceWorker' in navigator) whenIdle(() => void loadAndRegister().catch(() => {}));
      else if (isSecureContext) offlineError.value = { kind: 'unsupported' };
    },
    activate: () => activateWaitingVersion(),
    reload: () => location.reload(),
  };
}

/** If the server has disappeared before the worker could be registered, the app has no offline copy. Always rethrows. */
function recordMissingCode(error: unknown): never {
  if (navigator.serviceWorker.controller === null) offlineError.value = { kind: 'failed' };
  throw error;
}
