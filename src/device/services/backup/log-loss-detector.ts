import type { Signal } from '@preact/signals';
import type { LogLossDetector } from '#device/services/device/device-service.ts';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import type { StoreSummary } from '#device/services/study/progress-service.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';

/**
 * Remembers the device id outside the database. If the database is emptied, its new log comes with another device id,
 * so the app notices the loss even after new answers have been written. `hadStudied` says whether somebody had studied
 * here before this page was opened.
 */
export function createLogLossDetector(wasEmptied: Signal<boolean>, hadStudied: boolean): LogLossDetector {
  let lastCompared: StoreSummary | undefined;

  return {
    compareLog: (log) => {
      const known = readWebStorage('localStorage', 'knownLog');
      // At the first call, ask what was true before this page was opened, because the learner may have begun to study
      // while the database was opening.
      const hasStudied = lastCompared === undefined ? hadStudied : readFirstPaint().isReturning === true;
      // We do not remember the device id of an empty log. So if no id is known, an empty log counts as a loss only if
      // somebody has studied here before.
      wasEmptied.value = known === null ? log.events === 0 && hasStudied : known !== log.device;
      if (!wasEmptied.value && log.events > 0) write(log.device);
      lastCompared = log;
    },
    acceptLog: (log = lastCompared) => {
      if (log) write(log.device);
      wasEmptied.value = false;
    },
    forgetLog: () => {
      write(null);
      wasEmptied.value = false;
    },
  };
}

/** If `localStorage` is denied or full, nothing is remembered, and an emptied database looks like a new one. */
const write = (device: string | null): boolean => writeWebStorage('localStorage', 'knownLog', device);
