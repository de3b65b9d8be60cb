/**
 * Tells the page about new versions of the app, and switches to them. The code that talks to the service worker is
 * loaded once the page is idle.
 */
import { signal, type ReadonlySignal } from '@preact/signals';
import { forgetChunkReload, reloadOnMissingChunk } from './chunk-reload.ts';
import { offlineFault } from './offline-fault.ts';
import type { Clock } from '#services/device/clock.ts';
import { whenIdle } from '#services/device/when-idle.ts';

export interface UpdateService {
  /** Whether a newer version is on this device, ready to be used. */
  readonly updateReady: ReadonlySignal<boolean>;
  /** Registers the service worker, once the page has loaded and is idle. */
  readonly register: () => void;
  /** Switches to the newer version, and reloads this page once. */
  readonly apply: () => void;
}

export function createUpdateService(clock: Clock): UpdateService {
  const updateReady = signal(false);
  let switchVersion = () => location.reload();
  reloadOnMissingChunk();

  const start = async () => {
    forgetChunkReload();
    const { registerServiceWorker } = await import('./service-worker-bridge.ts');
    await registerServiceWorker(clock, (next) => {
      switchVersion = next;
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
      else if (isSecureContext) offlineFault.value = { kind: 'unsupported' };
    },
    apply: () => switchVersion(),
  };
}
