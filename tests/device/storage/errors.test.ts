import { forceCloseDatabase, type IDBFactory, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import {
  unwrapError,
  resetIndexedDb,
  openTestStore,
  fakeDatabaseDependencies,
  unwrapValue,
} from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 2, 1, 12), offset: 0 };
const buildKeptEvent = (concept: string): EventBody => ({ kind: 'conceptKept', concept });
const { add, put } = IDBObjectStore.prototype;

beforeEach(resetIndexedDb);
afterEach(() => {
  Object.assign(IDBObjectStore.prototype, { add, put });
  resetIndexedDb();
});

/** Opens the database as another tab would. The connection stays open even if a newer version wants to upgrade. */
function openInOtherTab(version: number): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('progress', version);
    request.onsuccess = () => resolve(request.result);
    request.addEventListener('error', () => reject(request.error));
  });
}

/**
 * Lets `after` writes succeed, then calls `fail` during each of the next `times` writes. A store writes the log first,
 * and then the rows.
 */
function injectWriteFailure(fail: (store: IDBObjectStore) => void, { times = 1, after = 0 } = {}): void {
  let writeCount = 0;
  const wrapWrite = (write: typeof add) =>
    function (this: IDBObjectStore, ...args: Parameters<typeof add>) {
      writeCount++;
      if (writeCount > after && writeCount <= after + times) fail(this);
      return write.apply(this, args);
    };
  Object.assign(IDBObjectStore.prototype, { add: wrapWrite(add), put: wrapWrite(put) });
}

/** Aborts the transaction with this error, as the browser itself would. `_abort` is internal to fake-indexeddb. */
function abortTransaction(store: IDBObjectStore, errorName: string): void {
  const { transaction } = store as unknown as { transaction: { _abort: (name: string) => void } };
  queueMicrotask(() => transaction._abort(errorName));
}

function loseConnection(store: IDBObjectStore): void {
  forceCloseDatabase(store.transaction.db as never);
  abortTransaction(store, 'AbortError');
}

test('the store reports that it is blocked while another tab keeps an older version open', async () => {
  const otherConnection = await openInOtherTab(1);
  const dependencies = fakeDatabaseDependencies();
  const store = openTestStore(dependencies);
  const pendingSummary = store.summary();
  // Fire the store's pending timers, so that it stops waiting for the other tab.
  dependencies.passTime();
  expect(await unwrapError(pendingSummary)).toEqual({ kind: 'blocked' });
  otherConnection.close();
  indexedDB.deleteDatabase('progress');
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 0 });
});

test('a database without a log gets one, whatever else is in it', async () => {
  (await openInOtherTab(1)).close();
  expect(await unwrapValue(openTestStore().summary())).toMatchObject({ events: 0 });
});

test('a database from a newer version is left unchanged, and the error names both versions', async () => {
  (await openInOtherTab(999_999)).close();
  expect(await unwrapError(openTestStore().append([buildKeptEvent('lease')], time))).toEqual({
    kind: 'newer',
    found: 999_999,
    known: databaseVersion,
  });
  expect((await openInOtherTab(999_999)).version).toBe(999_999);
});

test('the log can still be read after a newer version has upgraded the database, so that a backup can be saved', async () => {
  const store = openTestStore();
  const writtenEvents = await unwrapValue(store.append([buildKeptEvent('lease')], time));
  (await openInOtherTab(databaseVersion + 1000)).close();
  expect(await unwrapError(store.rows('concept'))).toMatchObject({ kind: 'newer' });
  expect(await unwrapValue(store.events())).toEqual(writtenEvents);
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 1 });
  expect((await openInOtherTab(databaseVersion + 1000)).version).toBe(databaseVersion + 1000);
});

test('a log that a newer version stores in another format is not read', async () => {
  (await openInOtherTab(999_999)).close();
  expect(await unwrapError(openTestStore().events())).toMatchObject({ kind: 'newer', found: 999_999 });
});

test('if the browser has no storage or denies access to it, the store returns a denied error', async () => {
  globalThis.indexedDB = undefined as unknown as IDBFactory;
  expect(await unwrapError(openTestStore().summary())).toEqual({ kind: 'denied' });
  const createFailingFactory = (name: string) =>
    ({
      open: () => {
        throw new DOMException('', name);
      },
    }) as unknown as IDBFactory;
  globalThis.indexedDB = createFailingFactory('SecurityError');
  expect(await unwrapError(openTestStore().append([buildKeptEvent('lease')], time))).toEqual({ kind: 'denied' });
  globalThis.indexedDB = createFailingFactory('InvalidStateError');
  expect(await unwrapError(openTestStore().rows('card'))).toEqual({ kind: 'denied' });
});

test('if the disk is full, nothing is half written, and the same answer can be given again', async () => {
  const store = openTestStore();
  await unwrapValue(store.append([buildKeptEvent('lease')], time));
  injectWriteFailure(
    (objectStore) => {
      throw new DOMException(objectStore.name, 'QuotaExceededError');
    },
    { after: 1 },
  );
  expect(await unwrapError(store.append([buildKeptEvent('quorum'), buildKeptEvent('fencing')], time))).toEqual({
    kind: 'quota',
  });
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 1 });
  expect(await unwrapValue(store.rows('concept'))).toHaveLength(1);
  const [event] = await unwrapValue(store.append([buildKeptEvent('quorum')], time));
  expect(event?.seq).toBe(2);
});

test('running out of disk space at the end of a transaction is not mistaken for a lost connection', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  injectWriteFailure((objectStore) => {
    abortTransaction(objectStore, 'QuotaExceededError');
  });
  expect(await unwrapError(store.append([buildKeptEvent('quorum')], time))).toEqual({ kind: 'quota' });
  expect(await unwrapValue(store.events())).toEqual([]);
});

test('if the connection is lost while an answer is written, the store reconnects and writes the answer once', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  injectWriteFailure(loseConnection);
  const [event] = await unwrapValue(store.append([buildKeptEvent('quorum')], time));
  expect(await unwrapValue(store.events())).toEqual([event]);
  expect(await unwrapValue(store.row('concept', 'quorum'))).toEqual({
    concept: 'quorum',
    isKept: true,
    added: expect.anything(),
  });
});

test('if the database is deleted while it is in use, the store opens it again and announces the new log', async () => {
  const logs: StoreSummary[] = [];
  let resolveReopened = (): void => {};
  const reopened = new Promise<void>((resolve) => {
    resolveReopened = resolve;
  });
  const dependencies = fakeDatabaseDependencies();
  const store = openTestStore({
    ...dependencies,
    onOpened: (log) => {
      logs.push(log);
      if (logs.length === 2) resolveReopened();
    },
  });
  const [event] = await unwrapValue(store.append([buildKeptEvent('lease')], time));
  await new Promise((resolve) => {
    indexedDB.deleteDatabase('progress').onsuccess = resolve;
  });
  dependencies.passTime();
  await reopened;
  expect(logs[0]).toMatchObject({ device: event?.device, events: 0 });
  expect(logs[1]?.device).not.toBe(event?.device);
});

test('if the connection is lost again after reconnecting, the store returns a lost error', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  injectWriteFailure(loseConnection, { times: 2 });
  expect(await unwrapError(store.append([buildKeptEvent('quorum')], time))).toEqual({ kind: 'lost' });
  expect(await unwrapValue(store.events())).toEqual([]);
});

test('a programming error is thrown, and any partial writes are rolled back', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  injectWriteFailure(
    () => {
      throw new TypeError('a mistake');
    },
    { after: 1 },
  );
  await expect(store.append([buildKeptEvent('lease'), buildKeptEvent('quorum')], time)).rejects.toThrow('a mistake');
  expect(await unwrapValue(store.events())).toEqual([]);
  await expect(store.append([buildKeptEvent('lease')], { at: Number.NaN, offset: 0 })).rejects.toThrow('a real time');
});

test('a closed store returns a lost error', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  store.close();
  expect(await unwrapError(store.summary())).toEqual({ kind: 'lost' });
});
