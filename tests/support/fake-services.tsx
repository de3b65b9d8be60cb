import { signal } from '@preact/signals';
import { render, type RenderResult } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { optionalFeatures } from '#app/services/optional-features.ts';
import { createRouter } from '#app/navigation/router.ts';
import { failed } from '#base/result.ts';
import type { RouteParams, Screen } from '#view/features/page/screen.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { createMemoryStore } from './memory-store.ts';
import { createMemoryImageStore } from './images.ts';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { fakeSearches } from './fake-searches.ts';
import { fakeSnapshots } from './fake-snapshots.ts';
import { fakeRecords } from './fake-records.ts';
import { fixtureContent } from './fixture-content.ts';

const DAY_MS = 86_400_000;

/** Noon in Berlin on a Sunday in winter. */
const START_TIME: Instant = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };

/** Services with an in-memory store and a frozen clock. A test can control them and inspect what the app did. */
export interface FakeServices extends Services {
  readonly searches: ReturnType<typeof fakeSearches>;
  readonly snapshots: ReturnType<typeof fakeSnapshots>;
  readonly advanceTime: (time: { readonly days?: number; readonly ms?: number }) => void;
  /** Makes every access to the progress store fail with this error, until it's called with `null`. */
  readonly breakStorage: (error: StorageError | null) => void;
  /** Returns the services as they'd be after a page reload, which loses anything that was only in the page's memory. */
  readonly reloaded: () => FakeServices;
  /** The paths that the app has navigated to, in order. */
  readonly visitedPaths: readonly string[];
  /** Returns the number of screens that are currently blocking an app update. */
  readonly countUpdateHolds: () => number;
  /** The files that the app has downloaded. For a `Blob`, `text` is its MIME type. */
  readonly savedFiles: readonly { readonly name: string; readonly text: string }[];
}

const describeContent = (content: string | Blob): string => (typeof content === 'string' ? content : content.type);

export function fakeServices(content: ContentService = fixtureContent()): FakeServices {
  // These services represent a new device, so clear any saved visits and drafts.
  clearWebStorage('localStorage');
  let now = START_TIME;
  let updateHoldCount = 0;
  let seed = 0;
  let tokenCount = 0;
  let storageError: StorageError | null = null;
  const visitedPaths: string[] = [];
  const savedFiles: { name: string; text: string }[] = [];
  const wasStorageWiped = signal(false);
  const progress = withInjectedErrors(
    createMemoryStore(() => `token${++tokenCount}`),
    () => storageError,
  );
  const journalRecords = fakeRecords();
  const openJournal = () => createJournal(journalRecords, () => `journal${++tokenCount}`);
  const services: FakeServices = {
    content,
    progress,
    images: createMemoryImageStore(),
    journal: openJournal(),
    clock: { now: () => now },
    pageAgeMs: () => now.at - START_TIME.at,
    newSeed: () => ++seed,
    searches: fakeSearches(),
    backup: {
      exportBackup: async () => failed({ kind: 'denied' }),
      describe: async () => failed({ kind: 'denied' }),
      restore: async () => failed({ kind: 'denied' }),
    },
    device: {
      install: signal('unavailable'),
      promptInstall: async () => {},
      storage: async () => ({ isPersisted: false, usedBytes: null, quotaBytes: null }),
      persist: async () => false,
      isVersionReplaced: () => Promise.resolve(false),
      downloadFile: (name, _type, fileContent) => void savedFiles.push({ name, text: describeContent(fileContent) }),
      saveFirstPaint: () => {},
      takeReceivedFile: async () => null,
      wasStorageWiped,
      forgetLog: () => {},
      acceptLog: () => {
        wasStorageWiped.value = false;
      },
    },
    snapshots: fakeSnapshots(),
    sync: { isOn: () => false, open: () => Promise.reject(new Error('Use `fakeSync` for a test of sync.')) },
    optional: optionalFeatures,
    navigation: {
      ...createRouter(),
      // A test without a DOM has no history, so every screen opens in its initial state.
      ...(typeof history === 'undefined' && { entryState: () => undefined, setEntryState: () => {} }),
      go: (path) => void visitedPaths.push(path),
      replace: (path) => void visitedPaths.push(path),
      suppressUpdatePrompt: () => {
        updateHoldCount++;
        return () => void updateHoldCount--;
      },
    },
    advanceTime: ({ days = 0, ms = 0 }) => {
      now = { ...now, at: now.at + days * DAY_MS + ms };
    },
    breakStorage: (error) => {
      storageError = error;
    },
    reloaded: () => ({ ...services, journal: openJournal() }),
    visitedPaths,
    countUpdateHolds: () => updateHoldCount,
    savedFiles,
  };
  return services;
}

/** Wraps a store so that every read and write fails while `getError` returns an error. */
function withInjectedErrors(store: ProgressStore, getError: () => StorageError | null): ProgressStore {
  const failIfBroken =
    <Args extends readonly unknown[], Outcome>(method: (...args: Args) => Promise<Outcome>) =>
    async (...args: Args) => {
      const error = getError();
      return error ? failed(error) : method(...args);
    };
  return {
    ...store,
    append: failIfBroken(store.append),
    row: failIfBroken(store.row) as ProgressStore['row'],
    rows: failIfBroken(store.rows) as ProgressStore['rows'],
    touchedCards: failIfBroken(store.touchedCards),
    dueCounts: failIfBroken(store.dueCounts),
    countWritingConflicts: failIfBroken(store.countWritingConflicts),
    subjectEvents: failIfBroken(store.subjectEvents),
    cardHistories: failIfBroken(store.cardHistories),
    events: failIfBroken(store.events),
    merge: failIfBroken(store.merge),
    summary: failIfBroken(store.summary),
    deleteEverything: failIfBroken(store.deleteEverything),
  };
}

export const renderWithServices = (services: Services, view: ComponentChildren): RenderResult =>
  render(<ServicesContext.Provider value={services}>{view}</ServicesContext.Provider>);

/** Loads a screen's data and renders the screen, along with the live region that announces messages. */
export async function renderScreen<Data>(screen: Screen<Data>, params: RouteParams, services: Services) {
  const data = await screen.load(params, services.content);
  if (data === undefined) throw new Error('There is no such page.');
  const { View } = screen;
  return render(
    <ServicesContext.Provider value={services}>
      <main>
        <View data={data} params={params} />
      </main>
      <LiveRegion />
    </ServicesContext.Provider>,
  );
}
