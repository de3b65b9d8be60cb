import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { askStorageWorker } from '#device/services/ask-storage-worker.ts';
import { withInterruptionTracking } from '#device/services/backup/interruptions.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import { openImageStore } from '#device/storage/image-store.ts';
import { readUnfinishedWork } from '#device/storage/unfinished-work.ts';
import { deleteEverything } from '#view/screens/settings/deletion.ts';
import { openKnownFiles } from '#device/sync/known-files.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const page = new EventTarget();
const leave = (persisted = true) => page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted }));
const comeBack = () => page.dispatchEvent(new Event('pageshow'));
const write = (store = openTestStore()) =>
  store.append([{ kind: 'conceptKept', concept: 'quorum' }], { at: 1, offset: 0 });

beforeEach(() => {
  resetIndexedDb();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
});
afterEach(() => {
  comeBack();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Leaves the page during the next request of this kind, and resolves with how its transaction has ended. */
function leaveDuring(method: 'add' | 'clear' | 'get' | 'getAll', persisted = true): Promise<string> {
  const request = IDBObjectStore.prototype[method];
  return new Promise((resolve) => {
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementationOnce(function (
      this: IDBObjectStore,
      ...given: unknown[]
    ) {
      for (const end of ['abort', 'complete']) this.transaction.addEventListener(end, () => resolve(end));
      queueMicrotask(() => leave(persisted));
      return Reflect.apply(request, this, given);
    });
  });
}

test.each([
  ['opening the log', 'get', () => openTestStore().rows('puzzle'), ok([])],
  ['reading the log', 'getAll', () => openTestStore().events(), ok([])],
  ['writing to the log', 'add', () => write(), ok([expect.objectContaining({ seq: 1 })])],
  ['reading the images', 'getAll', () => openImageStore('images').sizes(), ok(new Map())],
  ['reading the files of sync', 'getAll', () => openKnownFiles('sync').countStored(), ok(0)],
  ['reading unfinished work', 'get', () => readUnfinishedWork('work'), undefined],
] as const)('%s is aborted when the page is frozen, and succeeds after Back', async (_name, method, work, result) => {
  const ending = leaveDuring(method);
  const working = work();
  expect(await ending).toBe('abort');
  comeBack();
  expect(await working).toEqual(result);
});

test('a page that is closed for good lets its write finish', async () => {
  const ending = leaveDuring('add', false);
  await unwrapValue(write());
  expect(await ending).toBe('complete');
});

test('a page that was left begins no transaction until it is back', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  const begin = vi.spyOn(IDBDatabase.prototype, 'transaction');
  leave();
  const reading = store.rows('puzzle');
  await new Promise(setImmediate);
  expect(begin).not.toHaveBeenCalled();
  comeBack();
  expect(await reading).toEqual(ok([]));
});

test('a worker is terminated when its page is frozen, and a new one answers after Back', async () => {
  const terminate = vi.fn();
  const answers: ((answer: string) => void)[] = [];
  const asking = askStorageWorker<never, never, string>(
    () => ({ postMessage: () => {}, addEventListener: () => {}, terminate }),
    (_worker, resolve) => void answers.push(resolve),
  );
  leave();
  await new Promise(setImmediate);
  expect(terminate).toHaveBeenCalledOnce();
  expect(answers).toHaveLength(1);
  comeBack();
  await expect.poll(() => answers).toHaveLength(2);
  answers[1]?.('second');
  expect(await asking).toBe('second');
});

test('a restore reports its result although the browser has taken its lock away', async () => {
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

const interrupted = failed({ kind: 'interrupted' });
const anImport = { kind: 'import', fileName: 'deck.csv', imageIds: [] } as const;

test('a deletion that was interrupted says so after Back, and leaves what was saved since', async () => {
  const progress = openTestStore();
  await unwrapValue(write(progress));
  const ending = leaveDuring('clear');
  const deleting = deleteEverything({ ...fakeServices(), progress }, false);
  expect(await ending).toBe('abort');
  comeBack();
  expect(await deleting).toEqual({ isGood: false, words: expect.stringContaining('interrupted') });
  expect(await unwrapValue(progress.events())).toHaveLength(1);
  await unwrapValue(write(progress));
});

test('a deletion that is left while it makes its last copy does not start after Back', async () => {
  const services = fakeServices();
  await unwrapValue(write(services.progress));
  const take = async () => leave() && comeBack();
  const outcome = await deleteEverything({ ...services, snapshots: { ...services.snapshots, take } }, false);
  expect(outcome.words).toContain('interrupted');
  expect(await unwrapValue(services.progress.events())).toHaveLength(1);
});

test('an import that was interrupted is not repeated after Back, and leaves its note', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  const ending = leaveDuring('add');
  const importing = withInterruptionTracking(anImport, () => write(store));
  expect(await ending).toBe('abort');
  comeBack();
  expect(await importing).toEqual(interrupted);
  expect(await store.events()).toEqual(ok([]));
  expect(await readUnfinishedWork(storageName('workDatabase'))).toEqual(anImport);
});

test('an import that was left between two steps starts no worker and removes no image after Back', async () => {
  const images = openImageStore('images');
  await unwrapValue(images.add([{ id: 'shared', type: 'image/png', bytes: new Uint8Array(1) }]));
  const start = vi.fn();
  const result = await withInterruptionTracking(anImport, async () => {
    leave();
    comeBack();
    await askStorageWorker(start, () => {});
    return images.remove(['shared']);
  });
  expect(result).toEqual(interrupted);
  expect(start).not.toHaveBeenCalled();
  expect([...(await unwrapValue(images.sizes())).keys()]).toEqual(['shared']);
});
