import type { Signal } from '@preact/signals';
import type { LogLossDetector } from '#device/services/browser/device-service.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';

/**
 * Stores the log's device ID outside the database. If the database is wiped, the new log gets a different device ID, so
 * the app notices the loss even after new answers have been written. `hadStudied` is whether anyone had studied on this
 * device before the page was opened.
 */
export function createLogLossDetector(wasStorageWiped: Signal<boolean>, hadStudied: boolean): LogLossDetector {
  let lastComparedLog: StoreSummary | undefined;
  let hadStudiedAtStart = hadStudied;

  return {
    compareLog: (log) => {
      const savedDeviceId = readWebStorage('localStorage', 'knownLog');
      // On the first call, use the value from before the page was opened, because the learner may have started studying
      // while the database was opening.
      const hasStudied = lastComparedLog === undefined ? hadStudiedAtStart : readFirstPaint().isReturning === true;
      // We don't save the device ID of an empty log. So without a saved ID, an empty log only counts as a loss if
      // someone has studied on this device before.
      wasStorageWiped.value = savedDeviceId === null ? log.events === 0 && hasStudied : savedDeviceId !== log.device;
      if (!wasStorageWiped.value && log.events > 0) saveDeviceId(log.device);
      lastComparedLog = log;
    },
    acceptLog: (log = lastComparedLog) => {
      if (log) saveDeviceId(log.device);
      wasStorageWiped.value = false;
    },
    forgetLog: () => {
      saveDeviceId(null);
      hadStudiedAtStart = false;
      wasStorageWiped.value = false;
    },
  };
}

/** If `localStorage` is blocked or full, the ID isn't saved, and a wiped database looks like a new one. */
const saveDeviceId = (deviceId: string | null): boolean => writeWebStorage('localStorage', 'knownLog', deviceId);
