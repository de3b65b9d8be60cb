import { signal } from '@preact/signals';
import { failed } from '#base/result.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { openStoredRecords } from '#device/services/browser/web-storage.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import type { Services } from '#device/services/services.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { createNavigation, type AppNavigation } from '#app/navigation/app-navigation.ts';
import { optionalFeatures } from './optional-features.ts';

const throwNoStorage = (): never => {
  throw new Error('nothing is stored in the build');
};

/** Creates stub services for prerendering pages during the build, where there's no learner and no storage. */
export function createPrerenderServices(content: ContentService): { services: Services; navigation: AppNavigation } {
  const navigation = createNavigation(
    { updateReady: signal(false), activate: () => Promise.resolve(), reload: () => {} },
    () => Promise.resolve(true),
  );
  const denyAccess = () => Promise.resolve(failed({ kind: 'denied' } as const));
  const progress: ProgressStore = {
    append: denyAccess,
    row: denyAccess,
    rows: denyAccess,
    touchedCards: denyAccess,
    dueCounts: denyAccess,
    countWritingConflicts: denyAccess,
    cardHistories: denyAccess,
    subjectEvents: denyAccess,
    events: denyAccess,
    merge: denyAccess,
    takeBack: denyAccess,
    summary: denyAccess,
    deleteEverything: denyAccess,
    subscribe: () => () => {},
    close: () => {},
  };
  const services: Services = {
    content,
    progress,
    images: {
      get: denyAccess,
      sizes: denyAccess,
      checkCapacity: denyAccess,
      add: denyAccess,
      remove: denyAccess,
      removeAll: denyAccess,
    },
    journal: createJournal(openStoredRecords('journal'), throwNoStorage),
    navigation,
    clock: { now: () => ({ at: 0, offset: 0 }) },
    pageAgeMs: () => 0,
    backup: { exportBackup: denyAccess, describe: denyAccess, restore: denyAccess },
    sync: { isOn: () => false, open: throwNoStorage },
    optional: optionalFeatures,
    device: {
      install: signal('unavailable'),
      promptInstall: () => Promise.resolve(),
      storage: () => Promise.resolve({ isPersisted: false, usedBytes: null, quotaBytes: null }),
      persist: () => Promise.resolve(false),
      isVersionReplaced: () => Promise.resolve(false),
      downloadFile: () => {},
      takeReceivedFile: () => Promise.resolve(null),
      saveFirstPaint: () => {},
      wasStorageWiped: signal(false),
      acceptLog: () => {},
      forgetLog: () => {},
    },
    snapshots: {
      list: () => Promise.resolve([]),
      take: () => Promise.resolve(false),
      takeIfDue: () => Promise.resolve(),
      read: () => Promise.resolve(null),
      removeAll: () => Promise.resolve(true),
    },
    searches: {
      run: () => Promise.resolve({ kind: 'stopped' }),
      prove: () => Promise.resolve({ kind: 'stopped' }),
      findPath: () => Promise.resolve({ kind: 'stopped' }),
    },
    newSeed: () => 0,
  };
  return { services, navigation };
}
