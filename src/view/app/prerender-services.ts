import { signal } from '@preact/signals';
import { failed } from '#base/result.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import type { Services } from '#device/services/services.ts';
import type { ProgressStore } from '#device/services/study/progress-service.ts';
import { createNavigation, type AppNavigation } from './app-navigation.ts';

const noStorage = (): never => {
  throw new Error('nothing is stored in the build');
};

/** Services for rendering pages in the build, where there is no learner yet and nothing can be stored. */
export function createPrerenderServices(content: ContentService): { services: Services; navigation: AppNavigation } {
  const navigation = createNavigation(
    { updateReady: signal(false), activate: () => Promise.resolve(), reload: () => {} },
    () => Promise.resolve(true),
  );
  const denied = () => Promise.resolve(failed({ kind: 'denied' } as const));
  const progress: ProgressStore = {
    append: denied,
    row: denied,
    rows: denied,
    touchedCards: denied,
    dueCounts: denied,
    countOpenChoices: denied,
    cardHistories: denied,
    events: denied,
    merge: denied,
    takeBack: denied,
    summary: denied,
    deleteEverything: denied,
    subscribe: () => () => {},
    close: () => {},
  };
  const services: Services = {
    content,
    progress,
    images: { get: denied, sizes: denied, checkCapacity: denied, add: denied, remove: denied },
    journal: createJournal({ name: '', storage: noStorage, newToken: () => '' }),
    navigation,
    clock: { now: () => ({ at: 0, offset: 0 }) },
    pageAgeMs: () => 0,
    backup: { exportBackup: denied, describe: denied, restore: denied },
    sync: { isOn: () => false, open: noStorage },
    device: {
      install: signal('unavailable'),
      promptInstall: () => Promise.resolve(),
      storage: () => Promise.resolve({ isPersisted: false, usedBytes: null, quotaBytes: null }),
      persist: () => Promise.resolve(false),
      isVersionReplaced: () => Promise.resolve(false),
      downloadFile: () => {},
      takeReceivedFile: () => Promise.resolve(null),
      saveFirstPaint: () => {},
      wasEmptied: signal(false),
      acceptLog: () => {},
      forgetLog: () => {},
    },
    snapshots: {
      list: () => Promise.resolve([]),
      take: () => Promise.resolve(false),
      takeWeekly: () => Promise.resolve(),
      read: () => Promise.resolve(null),
      removeAll: () => Promise.resolve(),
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
