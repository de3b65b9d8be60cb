import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { restoreInWorker } from '#device/services/backup/worker-restore.ts';
import { withInterruptionTracking } from '#device/services/backup/interruptions.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import { readUnfinishedWork } from '#device/storage/side-databases/unfinished-work.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { openKnownFiles } from '#optional/sync/worker/known-files.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';

const page = new EventTarget();
/** `persisted` is true if the page is frozen in the back/forward cache, and false if it's closed for good. */
const leavePage = (persisted = true) => page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted }));
const returnToPage = () => page.dispatchEvent(new Event('pageshow'));
const writeEvent = (store = openTestStore()) =>
  store.append([{ kind: 'conceptKept', concept: 'quorum' }], { at: 1, offset: 0 });
const startRestore = () => restoreInWorker({ file: 'a backup', database: 'quorum', channel: 'quorum' }, () => {});

beforeEach(() => {
  resetIndexedDb();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
});
afterEach(() => {
  returnToPage();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/**
 * Leaves the page during the next call to `method`. Resolves with how that transaction ended: 'abort' or 'complete'.
 */
function leavePageDuring(method: 'add' | 'clear' | 'get' | 'getAll', persisted = true): Promise<string> {
  const originalMethod = IDBObjectStore.prototype[method];
  return new Promise((resolve) => {
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementationOnce(function (
      this: IDBObjectStore,
      ...args: unknown[]
    ) {
      for (const eventType of ['abort', 'complete']) {
        this.transaction.addEventListener(eventType, () => resolve(eventType));
      }
      queueMicrotask(() => leavePage(persisted));
      return Reflect.apply(originalMethod, this, args);
    });
  });
}

test.each([
  ['opening the log', 'get', () => openTestStore().rows('puzzle'), ok([])],
  ['reading the log', 'getAll', () => openTestStore().events(), ok([])],
  ['writing to the log', 'add', () => writeEvent(), ok([expect.objectContaining({ seq: 1 })])],
  ['reading the images', 'getAll', () => openImageStore('images').sizes(), ok(new Map())],
  ['reading the files of sync', 'getAll', () => openKnownFiles('sync').countConfirmedEvents(), ok(0)],
  ['reading unfinished work', 'get', () => readUnfinishedWork('work'), undefined],
] as const)(
  '%s is aborted when the page is frozen, and succeeds after Back',
  async (_name, method, operation, expected) => {
    const transactionOutcome = leavePageDuring(method);
    const pendingResult = operation();
    expect(await transactionOutcome).toBe('abort');
    returnToPage();
    expect(await pendingResult).toEqual(expected);
  },
);

test('a page that is closed for good lets its write finish', async () => {
  const transactionOutcome = leavePageDuring('add', false);
  await unwrapValue(writeEvent());
  expect(await transactionOutcome).toBe('complete');
});

test('a frozen page starts no transaction until the learner returns to it', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  const transactionSpy = vi.spyOn(IDBDatabase.prototype, 'transaction');
  leavePage();
  const pendingRows = store.rows('puzzle');
  await new Promise(setImmediate);
  expect(transactionSpy).not.toHaveBeenCalled();
  returnToPage();
  expect(await pendingRows).toEqual(ok([]));
});

test('a worker is terminated when its page is frozen, and a new one responds after Back', async () => {
  const resolvers: ((answer: string) => void)[] = [];
  const workers = stubWorker({ restore: () => new Promise((resolve) => resolvers.push(resolve)) });
  const pendingAnswer = startRestore();
  await expect.poll(() => resolvers).toHaveLength(1);
  leavePage();
  await new Promise(setImmediate);
  expect(workers).toMatchObject([{ isTerminated: true }]);
  returnToPage();
  await expect.poll(() => resolvers).toHaveLength(2);
  resolvers[1]?.('second');
  expect(await pendingAnswer).toBe('second');
});

test('a restore reports its result even if the browser has revoked its lock', async () => {
  const request = (_name: string, _options: LockOptions, run: () => Promise<unknown>) => {
    void run();
    return Promise.reject(new DOMException('The page was frozen.', 'AbortError'));
  };
  vi.stubGlobal('navigator', { locks: { query: async () => ({}), request } });
  const restore = vi.fn(async () => ok('restored'));
  expect(await withInterruptionTracking({ kind: 'restore', fileName: '', imageIds: [] }, restore)).toEqual(
    ok('restored'),
  );
  expect(restore).toHaveBeenCalledOnce();
});

const interruptedResult = failed({ kind: 'interrupted' });
const importWork = { kind: 'import', fileName: 'deck.csv', imageIds: [] } as const;

test('an interrupted deletion reports the interruption after Back, and leaves the log intact', async () => {
  const progress = openTestStore();
  await unwrapValue(writeEvent(progress));
  const transactionOutcome = leavePageDuring('clear');
  const pendingDeletion = deleteEverything({ ...fakeServices(), progress });
  expect(await transactionOutcome).toBe('abort');
  returnToPage();
  expect(await pendingDeletion).toEqual({ isSuccess: false, message: expect.stringContaining('interrupted') });
  expect(await unwrapValue(progress.events())).toHaveLength(1);
  await unwrapValue(writeEvent(progress));
});

test('if the page is left while sync is being opened, the deletion does not start after Back', async () => {
  const services = fakeServices();
  await unwrapValue(writeEvent(services.progress));
  // The learner leaves the page and comes back while the code for sync is loading.
  const open = async () => {
    leavePage();
    returnToPage();
    return services.sync.open();
  };
  const outcome = await deleteEverything({ ...services, sync: { isOn: () => true, open } });
  expect(outcome.message).toContain('interrupted');
  expect(await unwrapValue(services.progress.events())).toHaveLength(1);
});

test('an interrupted import is not repeated after Back, and is recorded as unfinished work', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  const transactionOutcome = leavePageDuring('add');
  const pendingImport = withInterruptionTracking(importWork, () => writeEvent(store));
  expect(await transactionOutcome).toBe('abort');
  returnToPage();
  expect(await pendingImport).toEqual(interruptedResult);
  expect(await store.events()).toEqual(ok([]));
  expect(await readUnfinishedWork(storageName('workDatabase'))).toEqual(importWork);
});

test('if the page is left between two steps of an import, it starts no worker and removes no image after Back', async () => {
  const images = openImageStore('images');
  await unwrapValue(images.add([{ id: 'shared', type: 'image/png', bytes: new Uint8Array(1) }]));
  const workers = stubWorker({});
  const result = await withInterruptionTracking(importWork, async () => {
    leavePage();
    returnToPage();
    await startRestore();
    return images.remove(['shared']);
  });
  expect(result).toEqual(interruptedResult);
  expect(workers).toEqual([]);
  expect([...(await unwrapValue(images.sizes())).keys()]).toEqual(['shared']);
});
