import { rejectExcludedImport } from '#base/excluded-import.ts';
import { failed } from '#base/result.ts';
import { createBrowserDevice } from '#device/services/browser/browser-device.ts';
import { systemClock } from '#device/services/browser/clock.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { isPageStale } from '#device/services/browser/deletion-marker.ts';
import { openStoredRecords, readWebStorage } from '#device/services/browser/web-storage.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { IMPORT_ERROR } from '#device/services/null-if-import-failed.ts';
import { newToken } from '#device/storage/new-token.ts';
import type { Services } from '#device/services/services.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { reloadOnMissingChunk } from '#device/services/updates/chunk-reload.ts';
import { createUpdateService, type UpdateService } from '#device/services/updates/update-service.ts';
import { createLazyProgressStore } from '#device/services/study/lazy-progress.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import { createLazyService } from '#device/services/lazy-service.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { createNavigation, type AppNavigation } from '#app/navigation/app-navigation.ts';
import { optionalFeatures } from './optional-features.ts';
import { pageAgeMs } from './page-age.ts';

export interface RunningServices {
  readonly services: Services;
  readonly navigation: AppNavigation;
  readonly update: UpdateService;
}

/** Creates the services for a real browser. The database isn't opened until it's needed. */
export function createServices(content: ContentService): RunningServices {
  const clock = systemClock;
  const update = createUpdateService(clock);
  const journal = createJournal(openStoredRecords('journal'), newToken);
  const device = createBrowserDevice();
  const lazyStore = createLazyProgressStore(() =>
    import('./open-progress.ts').then(({ openProgressStore }) => openProgressStore(device.compareLog)),
  );
  const images = createLazyService(
    async () => {
      const store = (await import('#device/storage/images/image-store.ts')).openImageStore(
        storageName('imageDatabase'),
      );
      return { ...store, add: unlessStale(store.add) };
    },
    () => failed(IMPORT_ERROR),
  );
  const progress: ProgressStore = {
    ...lazyStore,
    append: unlessStale(lazyStore.append),
    merge: unlessStale(lazyStore.merge),
  };
  const searches = createLazyService(() =>
    import.meta.env.WITHOUT_LAB
      ? rejectExcludedImport()
      : import('#device/services/simulation/worker-search.ts').then(({ workerSearches }) => workerSearches),
  );
  /**
   * Flushes the journal (answers that are waiting in localStorage) to the log, because that's where sync and new
   * versions of the app look for progress.
   */
  const flushPendingWrites = () => moveJournalToLog({ journal, progress, content });
  const loadBackupServices = () =>
    import('./open-backup.ts').then((file) => file.openBackupServices({ progress, content, journal, clock }));
  const backup = createLazyService(async () => (await loadBackupServices()).backup);
  const snapshots = createLazyService(async () => (await loadBackupServices()).snapshots);
  let syncControls: SyncControls | undefined;
  const openSync = async (): Promise<SyncControls> => {
    const { openSync: createSyncControls } = await import('#optional/sync/services/open-sync.ts');
    return (syncControls ??= createSyncControls({ progress, clock, device, flushPendingWrites }, content));
  };
  const navigation = createNavigation(update, async () => {
    await flushPendingWrites();
    return journal.survivesReload();
  });
  reloadOnMissingChunk(navigation.updates.isLearnerBusy);
  const services: Services = {
    content,
    progress,
    images,
    journal,
    clock,
    pageAgeMs,
    device,
    navigation,
    searches,
    backup,
    snapshots,
    sync: { isOn: () => readWebStorage('localStorage', 'syncCode') !== null, open: openSync },
    optional: optionalFeatures,
    newSeed,
  };
  return { services, navigation, update };
}

/** Wraps a write so that it fails once another tab has deleted everything. */
const unlessStale =
  <Args extends readonly unknown[], Outcome>(write: (...args: Args) => Promise<Outcome>) =>
  async (...args: Args) =>
    isPageStale() ? failed({ kind: 'interrupted' } as const) : write(...args);

const newSeed = () => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
