/**
 * Notifies the page of new versions of the app, and switches to them. The code that talks to the service worker is
 * loaded once the page is idle.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import { clearReloadFlags } from './chunk-reload.ts';
import { offlineError } from './offline-error.ts';
import type { Clock } from '#device/services/device/clock.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';

export interface UpdateService {
  /** True when a newer version has been downloaded and is ready to use. */
  readonly updateReady: ReadonlySignal<boolean>;
  /** Registers the service worker, once the page has loaded and is idle. */
  readonly register: () => void;
  /** Activates the newer version, so that a reload opens it. How long that takes is up to the browser. */
  readonly activate: () => Promise<void>;
  readonly reload: () => void;
}

export function createUpdateService(clock: Clock): UpdateService {
  const updateReady = signal(false);
  let activate = (): Promise<void> => Promise.resolve();

  const loadAndRegister = async () => {
    clearReloadFlags();
    const { registerServiceWorker } = await import('./service-worker-bridge.ts');
    await registerServiceWorker(clock, (activateNewVersion) => {
      activate = activateNewVersion;
      updateReady.value = true;
    });
  };

  return {
    updateReady,
    register: () => {
      if (import.meta.env.DEV) return;
      // If this fails, the app still works, and the next page load tries again.
      if ('serviceWorker' in navigator) whenIdle(() => void loadAndRegister().catch(() => {}));
      // Over plain HTTP, the app's offer to install already explains everything that's unavailable.
      else if (isSecureContext) offlineError.value = { kind: 'unsupported' };
    },
    activate: () => activate(),
    reload: () => location.reload(),
  };
}
