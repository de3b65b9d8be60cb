import { forceCloseDatabase, type IDBFactory, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { databaseVersion } from '#device/storage/database.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import {
  unwrapError,
  resetIndexedDb,
  openTestStore,
  fakeDatabaseDependencies,
  unwrapValue,
} from '#tests/support/stores.ts';

const time = { at: Date.UTC(2026, 2, 1, 12), offset: 0 };
const keep = (concept: string): EventBody => ({ kind: 'conceptKept', concept });
const { add, put } = IDBObjectStore.prototype;

beforeEach(resetIndexedDb);
afterEach(() => {
  Object.assign(IDBObjectStore.prototype, { add, put });
  resetIndexedDb();
});

/** Opens the database as another tab would. The connection stays open even if a newer version wants to upgrade. */
function otherTab(version: number): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('progress', version);
    request.onsuccess = () => resolve(request.result);
    request.addEventListener('error', () => reject(request.error));
  });
}

/** Lets `after` writes succeed and the next `times` writes fail. A store writes the log first, and then the rows. */
function atNextWrite(mishap: (store: IDBObjectStore) => void, { times = 1, after = 0 } = {}): void {
  let written = 0;
  const failing = (write: typeof add) =>
    function (this: IDBObjectStore, ...given: Parameters<typeof add>) {
      written++;
      if (written > after && written <= after + times) mishap(this);
      return write.apply(this, given);
    };
  Object.assign(IDBObjectStore.prototype, { add: failing(add), put: failing(put) });
}

/** Aborts the transaction from outside, as a browser does. */
function endWith(store: IDBObjectStore, errorName: string): void {
  const { transaction } = store as unknown as { transaction: { _abort: (name: string) => void } };
  queueMicrotask(() => transaction._abort(errorName));
}

function loseConnection(store: IDBObjectStore): void {
  forceCloseDatabase(store.transaction.db as never);
  endWith(store, 'AbortError');
}

test('the store says that it is blocked while another tab keeps an older version open', async () => {
  const other = await otherTab(1);
  const dependencies = fakeDatabaseDependencies();
  const store = openTestStore(dependencies);
  const outcome = store.summary();
  dependencies.passTime();
  expect(await unwrapError(outcome)).toEqual({ kind: 'blocked' });
  other.close();
  indexedDB.deleteDatabase('progress');
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 0 });
});

test('a database without a log gets one, whatever else is in it', async () => {
  (await otherTab(1)).close();
  expect(await unwrapValue(openTestStore().summary())).toMatchObject({ events: 0 });
});

test('a database of a newer version is left as it is, and the error names both versions', async () => {
  (await otherTab(999_999)).close();
  expect(await unwrapError(openTestStore().append([keep('lease')], time))).toEqual({
    kind: 'newer',
    found: 999_999,
    known: databaseVersion,
  });
  expect((await otherTab(999_999)).version).toBe(999_999);
});

test('the log can still be read after a newer version has upgraded the database, so that a backup can be saved', async () => {
  const store = openTestStore();
  const written = await unwrapValue(store.append([keep('lease')], time));
  (await otherTab(databaseVersion + 1000)).close();
  expect(await unwrapError(store.rows('concept'))).toMatchObject({ kind: 'newer' });
  expect(await unwrapValue(store.events())).toEqual(written);
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 1 });
  expect((await otherTab(databaseVersion + 1000)).version).toBe(databaseVersion + 1000);
});

test('a log that a newer version stores in another format is not read', async () => {
  (await otherTab(999_999)).close();
  expect(await unwrapError(openTestStore().events())).toMatchObject({ kind: 'newer', found: 999_999 });
});

test('if the browser has no storage or denies access to it, the store says so', async () => {
  globalThis.indexedDB = undefined as unknown as IDBFactory;
  expect(await unwrapError(openTestStore().summary())).toEqual({ kind: 'denied' });
  const refusing = (name: string) =>
    ({
      open: () => {
        throw new DOMException('', name);
      },
    }) as unknown as IDBFactory;
  globalThis.indexedDB = refusing('SecurityError');
  expect(await unwrapError(openTestStore().append([keep('lease')], time))).toEqual({ kind: 'denied' });
  globalThis.indexedDB = refusing('InvalidStateError');
  expect(await unwrapError(openTestStore().rows('card'))).toEqual({ kind: 'denied' });
});

test('if the disk is full, nothing is half written, and the same answer can be given again', async () => {
  const store = openTestStore();
  await unwrapValue(store.append([keep('lease')], time));
  atNextWrite(
    (log) => {
      throw new DOMException(log.name, 'QuotaExceededError');
    },
    { after: 1 },
  );
  expect(await unwrapError(store.append([keep('quorum'), keep('fencing')], time))).toEqual({ kind: 'quota' });
  expect(await unwrapValue(store.summary())).toMatchObject({ events: 1 });
  expect(await unwrapValue(store.rows('concept'))).toHaveLength(1);
  const [event] = await unwrapValue(store.append([keep('quorum')], time));
  expect(event?.seq).toBe(2);
});

test('a disk that is full only when the transaction ends is not mistaken for a lost connection', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  atNextWrite((log) => {
    endWith(log, 'QuotaExceededError');
  });
  expect(await unwrapError(store.append([keep('quorum')], time))).toEqual({ kind: 'quota' });
  expect(await unwrapValue(store.events())).toEqual([]);
});

test('if the connection is lost while an answer is written, the store reconnects and writes the answer once', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  atNextWrite(loseConnection);
  const [event] = await unwrapValue(store.append([keep('quorum')], time));
  expect(await unwrapValue(store.events())).toEqual([event]);
  expect(await unwrapValue(store.row('concept', 'quorum'))).toEqual({
    concept: 'quorum',
    isKept: true,
    added: expect.anything(),
  });
});

test('if the database is deleted while it is in use, the store opens it again and announces the new log', async () => {
  const logs: StoreSummary[] = [];
  let onSecond = (): void => {};
  const second = new Promise<void>((resolve) => {
    onSecond = resolve;
  });
  const dependencies = fakeDatabaseDependencies();
  const store = openTestStore({
    ...dependencies,
    onOpened: (log) => {
      logs.push(log);
      if (logs.length === 2) onSecond();
    },
  });
  const [event] = await unwrapValue(store.append([keep('lease')], time));
  await new Promise((resolve) => {
    indexedDB.deleteDatabase('progress').onsuccess = resolve;
  });
  dependencies.passTime();
  await second;
  expect(logs[0]).toMatchObject({ device: event?.device, events: 0 });
  expect(logs[1]?.device).not.toBe(event?.device);
});

test('if the connection is lost again after reconnecting, the store says that it was lost', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  atNextWrite(loseConnection, { times: 2 });
  expect(await unwrapError(store.append([keep('quorum')], time))).toEqual({ kind: 'lost' });
  expect(await unwrapValue(store.events())).toEqual([]);
});

test("a programmer's error is thrown, and whatever was half written is rolled back", async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  atNextWrite(
    () => {
      throw new TypeError('a mistake');
    },
    { after: 1 },
  );
  await expect(store.append([keep('lease'), keep('quorum')], time)).rejects.toThrow('a mistake');
  expect(await unwrapValue(store.events())).toEqual([]);
  await expect(store.append([keep('lease')], { at: Number.NaN, offset: 0 })).rejects.toThrow('a real time');
});

test('a store that was closed answers every call with an error', async () => {
  const store = openTestStore();
  await unwrapValue(store.summary());
  store.close();
  expect(await unwrapError(store.summary())).toEqual({ kind: 'lost' });
});
