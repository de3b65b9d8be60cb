import { signal } from '@preact/signals';
import { render, type RenderResult } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { createRouter } from '#view/app/router.ts';
import { failed } from '#base/result.ts';
import type { RouteParams, Screen } from '#view/features/page/screen.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { removeAllVisits } from '#device/services/device/visits.ts';
import { createJournal } from '#device/services/journal/journal.ts';
import type { ProgressStore, StorageError } from '#device/services/study/progress-service.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createMemoryImageStore } from '#tests/support/images.ts';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { fakeSearches } from './fake-searches.ts';
import { fakeSnapshots } from './fake-snapshots.ts';
import { fakeStorage } from './fake-storage.ts';
import { fixtureContent } from './fixture-content.ts';

const DAY_MS = 86_400_000;

/** Noon in Berlin on a Sunday in winter. */
const start: Instant = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };

/** Services with a store in memory and a clock that stands still. A test can change them and see what the app did. */
export interface FakeServices extends Services {
  readonly searches: ReturnType<typeof fakeSearches>;
  readonly snapshots: ReturnType<typeof fakeSnapshots>;
  /** Lets time pass. */
  readonly advanceTime: (time: { readonly days?: number; readonly ms?: number }) => void;
  /** Makes every access to storage fail in this way, until it is called with `null`. */
  readonly breakStorage: (error: StorageError | null) => void;
  /** The services after a reload of the page. Whatever was only in the memory of the page is lost. */
  readonly reloaded: () => FakeServices;
  /** The paths that the app has navigated to, in order. */
  readonly visitedPaths: readonly string[];
  /** How many screens are holding back an update of the app at the moment. */
  readonly countUpdateHolds: () => number;
  readonly savedFiles: readonly { readonly name: string; readonly text: string }[];
}

const textOf = (content: string | Blob): string => (typeof content === 'string' ? content : content.type);

export function fakeServices(content: ContentService = fixtureContent()): FakeServices {
  // These services stand for a new device.
  removeAllVisits();
  let now = start;
  let held = 0;
  let seed = 0;
  let token = 0;
  let error: StorageError | null = null;
  const storage = fakeStorage();
  const visited: string[] = [];
  const savedFiles: { name: string; text: string }[] = [];
  const wasEmptied = signal(false);
  const progress = breakable(
    createMemoryStore(() => `token${++token}`),
    () => error,
  );
  const openJournal = () =>
    createJournal({ name: 'journal', storage: () => storage, newToken: () => `journal${++token}` });
  const services: FakeServices = {
    content,
    progress,
    images: createMemoryImageStore(),
    journal: openJournal(),
    clock: { now: () => now },
    pageAgeMs: () => now.at - start.at,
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
      downloadFile: (name, _type, content) => void savedFiles.push({ name, text: textOf(content) }),
      saveFirstPaint: () => {},
      takeReceivedFile: async () => null,
      wasEmptied,
      forgetLog: () => {},
      acceptLog: () => {
        wasEmptied.value = false;
      },
    },
    snapshots: fakeSnapshots(),
    sync: { isOn: () => false, open: () => Promise.reject(new Error('Use `fakeSync` for a test of sync.')) },
    navigation: {
      ...createRouter(),
      // A test without a page has no history, so every screen is opened anew.
      ...(typeof history === 'undefined' && { entryState: () => undefined, setEntryState: () => {} }),
      go: (path) => void visited.push(path),
      replace: (path) => void visited.push(path),
      holdUpdates: () => {
        held++;
        return () => void held--;
      },
    },
    advanceTime: ({ days = 0, ms = 0 }) => {
      now = { ...now, at: now.at + days * DAY_MS + ms };
    },
    breakStorage: (next) => {
      error = next;
    },
    reloaded: () => ({ ...services, journal: openJournal() }),
    visitedPaths: visited,
    countUpdateHolds: () => held,
    savedFiles,
  };
  return services;
}

/** The same store, but nothing can be read or written while `errorNow` returns an error. */
function breakable(store: ProgressStore, errorNow: () => StorageError | null): ProgressStore {
  const unlessBroken =
    <Args extends readonly unknown[], Outcome>(call: (...args: Args) => Promise<Outcome>) =>
    async (...args: Args) => {
      const error = errorNow();
      return error ? failed(error) : call(...args);
    };
  return {
    ...store,
    append: unlessBroken(store.append),
    row: unlessBroken(store.row) as ProgressStore['row'],
    rows: unlessBroken(store.rows) as ProgressStore['rows'],
    touchedCards: unlessBroken(store.touchedCards),
    dueCounts: unlessBroken(store.dueCounts),
    countOpenChoices: unlessBroken(store.countOpenChoices),
    cardHistories: unlessBroken(store.cardHistories),
    events: unlessBroken(store.events),
    merge: unlessBroken(store.merge),
    summary: unlessBroken(store.summary),
    deleteEverything: unlessBroken(store.deleteEverything),
  };
}

export const renderWithServices = (services: Services, view: ComponentChildren): RenderResult =>
  render(<ServicesContext.Provider value={services}>{view}</ServicesContext.Provider>);

/** Loads the content of a screen and renders it, together with the live region that announces messages. */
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
