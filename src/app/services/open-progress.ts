import { isDeletionUnfinished, resumeDeletionOnOpen } from '#device/services/browser/deletion-marker.ts';
import { clearRememberedDays } from '#device/services/browser/remembered-days.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { ProgressStore, StoreSummary } from '#device/storage/progress-store.ts';
import { rebuildFraction } from '#app/shell/rebuild-fraction.ts';
import { recogniseVeteran } from './returning-learner.ts';

/** Creates the store for this device's log. `onOpened` gets a summary of the log whenever the database opens. */
export function openProgressStore(onOpened: (summary: StoreSummary) => void): ProgressStore {
  // Every read retries a failed update, so only the first attempt is shown. Otherwise the notice would keep flashing.
  let hasAttemptEnded = false;
  const showProgress = (fraction: number): void => {
    if (!hasAttemptEnded) rebuildFraction.value = fraction;
    hasAttemptEnded ||= fraction === 1;
  };
  const store: ProgressStore = createIndexedDbStore({
    ...browserDependencies,
    name: storageName('database'),
    onOpened: (summary) => {
      resumeDeletionOnOpen(summary);
      // A log that's being deleted on purpose hasn't been lost.
      if (!isDeletionUnfinished()) onOpened(summary);
      recogniseVeteran(summary);
    },
    beforeUpgrade: (rewritesLog) => {
      // Explain the wait from its start. Any call to the store ends when the upgrade and the rebuild do, or fail.
      showProgress(0);
      void store.summary().finally(() => showProgress(1));
      // If the snapshot fails, for example for lack of space, the app starts without one.
      return import('./prepare-upgrade.ts').then((file) => file.prepareUpgrade(rewritesLog)).catch(console.warn);
    },
    ...(typeof BroadcastChannel !== 'undefined' && { channel: new BroadcastChannel(storageName('channel')) }),
    upgradeInWorker: async (request) => {
      const { upgradeInWorker } = await import('#device/services/study/worker-upgrade.ts');
      return upgradeInWorker(request, showProgress);
    },
    appendInWorker: async (...args) => {
      const { appendInWorker } = await import('#device/services/study/worker-append.ts');
      return appendInWorker({ database: storageName('database'), channel: storageName('channel') }, ...args);
    },
    onRebuild: showProgress,
  });
  // Today's cached HTML (see `remember-days.ts`) is out of date as soon as the log changes.
  store.subscribe(clearRememberedDays);
  return store;
}
