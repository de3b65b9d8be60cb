import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 2, 1, 12), offset: 0 };

beforeEach(resetIndexedDb);
afterEach(() => vi.restoreAllMocks());

async function openedStore() {
  const store = openTestStore();
  await unwrapValue(store.summary());
  return { store, write: () => store.append([{ kind: 'conceptKept', concept: 'quorum' }], time) };
}

test('a write resolves only after its transaction has committed, and asks for a commit that reaches the disk', async () => {
  const { write } = await openedStore();
  const happened: string[] = [];
  const { transaction } = IDBDatabase.prototype;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (
    this: IDBDatabase,
    stores,
    mode,
    options,
  ) {
    const begun = transaction.call(this, stores, mode, options);
    if (mode === 'readwrite') begun.addEventListener('complete', () => happened.push(`${options?.durability} commit`));
    return begun;
  });
  await unwrapValue(write());
  happened.push('resolved');
  expect(happened).toEqual(['strict commit', 'resolved']);
});

test('a write fails if the disk turns out to be full after its last request has succeeded', async () => {
  const { store, write } = await openedStore();
  const { put } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, value, key) {
    const request = put.call(this, value, key);
    // The head of the log is written last. A browser aborts with an error of its own, which only this method can do.
    const transaction = this.transaction as unknown as { _abort: (name: string) => void };
    if (key === 'head') {
      request.addEventListener('success', () => setImmediate(() => transaction._abort('QuotaExceededError')));
    }
    return request;
  });
  expect(await unwrapError(write())).toMatchObject({ kind: 'quota' });
  expect(await unwrapValue(store.events())).toEqual([]);
});
