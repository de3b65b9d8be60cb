import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 2, 1, 12), offset: 0 };

beforeEach(resetIndexedDb);
afterEach(() => vi.restoreAllMocks());

async function openStore() {
  const store = openTestStore();
  await unwrapValue(store.summary());
  return { store, write: () => store.append([{ kind: 'conceptKept', concept: 'quorum' }], time) };
}

test('a write uses strict durability, and resolves only after its transaction has committed', async () => {
  const { write } = await openStore();
  const timeline: string[] = [];
  const { transaction: originalTransaction } = IDBDatabase.prototype;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (
    this: IDBDatabase,
    stores,
    mode,
    options,
  ) {
    const newTransaction = originalTransaction.call(this, stores, mode, options);
    if (mode === 'readwrite') {
      newTransaction.addEventListener('complete', () => timeline.push(`${options?.durability} commit`));
    }
    return newTransaction;
  });
  await unwrapValue(write());
  timeline.push('resolved');
  expect(timeline).toEqual(['strict commit', 'resolved']);
});

test('a write fails if the disk turns out to be full after its last request has succeeded', async () => {
  const { store, write } = await openStore();
  const { put } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, value, key) {
    const request = put.call(this, value, key);
    // The log's head is written last. Only fake-indexeddb's internal `_abort` can abort with a specific error, as a
    // browser does.
    const transaction = this.transaction as unknown as { _abort: (name: string) => void };
    if (key === 'head') {
      request.addEventListener('success', () => setImmediate(() => transaction._abort('QuotaExceededError')));
    }
    return request;
  });
  expect(await unwrapError(write())).toMatchObject({ kind: 'quota' });
  expect(await unwrapValue(store.events())).toEqual([]);
});
