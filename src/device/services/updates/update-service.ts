/**
 * Tells the page about new versions of the app, and switches to them. The code that talks to the service worker is
 * loaded once the page is idle.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import { clearReloadFlags } from './chunk-reload.ts';
import { offlineError } from './offline-error.ts';
import type { Clock } from '#device/services/device/clock.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';

export interface UpdateService {
  /** Whether a newer version is on this device, ready to be used. */
  readonly updateReady: ReadonlySignal<boolean>;
  /** Registers the service worker, once the page has loaded and is idle. */
  readonly register: () => void;
  /** Puts the newer version in charge, so that a reload opens it. The browser decides how long that takes. */
  readonly activate: () => Promise<void>;
  readonly reload: () => void;
}

export function createUpdateService(clock: Clock): UpdateService {
  const updateReady = signal(false);
  let activate = (): Promise<void> => Promise.resolve();

  const start = async () => {
    clearReloadFlags();
    const { registerServiceWorker } = await import('./service-worker-bridge.ts');
    await registerServiceWorker(clock, (next) => {
      activate = next;
      updateReady.value = true;
    });
  };

  return {
    updateReady,
    register: () => {
      if (import.meta.env.DEV) return;
      // If this fails, the app works as it is, and the next page tries again.
      if ('serviceWorker' in navigator) whenIdle(() => void start().catch(() => {}));
      // Over plain HTTP, the install offer explains everything that is missing.
      else if (isSecureContext) offlineError.value = { kind: 'unsupported' };
    },
    activate: () => activate(),
    reload: () => location.reload(),
  };
}
