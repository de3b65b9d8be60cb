import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { askStorageWorker } from '#services/ask-storage-worker.ts';
import { notingInterruption } from '#services/backup/interruptions.ts';
import { openImageStore } from '#storage/image-store.ts';
import { readUnfinishedWork } from '#storage/unfinished-work.ts';
import { openKnownFiles } from '#sync/known-files.ts';
import { freshBrowser, openStore, valueOf } from '#tests/support/stores.ts';

const page = new EventTarget();
const leave = (persisted = true) => page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted }));
const comeBack = () => page.dispatchEvent(new Event('pageshow'));
const write = (store = openStore()) => store.append([{ kind: 'conceptKept', concept: 'quorum' }], { at: 1, offset: 0 });

beforeEach(() => {
  freshBrowser();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
});
afterEach(() => {
  comeBack();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Leaves the page during the next request of this kind, and resolves with how its transaction has ended. */
function leaveDuring(method: 'add' | 'get' | 'getAll', persisted = true): Promise<string> {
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
  ['opening the log', 'get', () => openStore().rows('puzzle'), ok([])],
  ['reading the log', 'getAll', () => openStore().events(), ok([])],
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
  await valueOf(write());
  expect(await ending).toBe('complete');
});

test('a page that was left begins no transaction until it is back', async () => {
  const store = openStore();
  await valueOf(store.summary());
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
  const restore = vi.fn(async () => 'restored');
  expect(await notingInterruption({ kind: 'restore', fileName: '', imageIds: [] }, restore)).toBe('restored');
  expect(restore).toHaveBeenCalledOnce();
});
