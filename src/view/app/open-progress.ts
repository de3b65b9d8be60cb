import { clearRememberedDays } from '#device/services/device/remembered-days.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { ProgressStore, StoreSummary } from '#device/storage/progress-store.ts';
import { rebuildFraction } from './rebuild-fraction.ts';

/** The store for this device's log. `onOpened` is called with a summary of the log each time the database is opened. */
export function openProgressStore(onOpened: (log: StoreSummary) => void): ProgressStore {
  const store = createIndexedDbStore({
    ...browserDependencies,
    name: storageName('database'),
    onOpened,
    // If there is no room for a copy of the log, the app starts without one.
    beforeUpgrade: () =>
      import('#device/services/snapshots/upgrade-snapshot.ts')
        .then(({ snapshotBeforeUpgrade }) => snapshotBeforeUpgrade())
        .catch(console.warn),
    ...(typeof BroadcastChannel !== 'undefined' && { channel: new BroadcastChannel(storageName('channel')) }),
    upgradeInWorker: async (request) => {
      const { upgradeInWorker } = await import('#device/services/study/worker-upgrade.ts');
      return upgradeInWorker(request);
    },
    replayInWorker: async (events, onProgress) => {
      const { replayInWorker } = await import('#device/services/study/worker-replay.ts');
      return replayInWorker(events, onProgress);
    },
    appendInWorker: async (...parameters) => {
      const { appendInWorker } = await import('#device/services/study/worker-append.ts');
      return appendInWorker({ database: storageName('database'), channel: storageName('channel') }, ...parameters);
    },
    onRebuild: (fraction) => {
      rebuildFraction.value = fraction;
    },
  });
  store.subscribe(clearRememberedDays);
  return store;
}
