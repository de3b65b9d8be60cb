import * as fc from 'fast-check';
import { IDBObjectStore } from 'fake-indexeddb';
import { expect, test, vi } from 'vitest';
import { failed, ok } from '#base/result.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { readEventsAtAnyVersion, readAnyVersion } from '#device/storage/database/any-version.ts';
import type { DatabaseDependencies } from '#device/storage/database/database.ts';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import type { Connection } from '#device/storage/database/schema.ts';
import { unpackBatches } from '#device/storage/log/log-batches.ts';
import { packBatches } from '#device/storage/log/packing.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import { buildNextEvent, buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import {
  unwrapError,
  resetIndexedDb,
  openTestStore,
  fakeDatabaseDependencies,
  unwrapValue,
} from '#tests/support/stores.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { createShippedDatabase, shippedSchemas } from './shipped-schemas.ts';

test.each(shippedSchemas)(
  'a database with schema $schema keeps its device ID and every event, and its rows are rebuilt',
  async (shippedSchema) => {
    await fc.assert(
      fc.property(historyArbitrary, async ({ all: allEvents }) => {
        resetIndexedDb();
        await createShippedDatabase(shippedSchema, 'progress', allEvents);
        const store = openTestStore();
        expect(await unwrapValue(store.events())).toEqual(sortEvents(allEvents));
        expect(await unwrapValue(store.summary())).toEqual({ events: allEvents.length, device: 'veteran' });
        const rows = await Promise.all([...allSubjectKinds].map((kind) => unwrapValue(store.rows(kind))));
        expect(new Set(rows.flat().map((row) => JSON.stringify(row)))).toEqual(
          new Set(Array.from(replayLog(allEvents, fsrs).values(), (row) => JSON.stringify(row))),
        );
        store.close();
      }),
      { numRuns: 20 },
    );
  },
);

test('an older database is not upgraded until `beforeUpgrade` has read the old log', async () => {
  const [schema] = shippedSchemas;
  const [{ all: allEvents } = { all: [] }] = await fc.sample(historyArbitrary, { numRuns: 1 });
  if (schema === undefined || allEvents.length === 0) throw new Error('there is something to upgrade');
  resetIndexedDb();
  await createShippedDatabase(schema, 'progress', allEvents);
  const versions: unknown[] = [];
  const readIds = async (connection: Connection) =>
    (await readEventsAtAnyVersion(connection)).map(({ id }) => id).sort();
  const beforeUpgrade = vi.fn<NonNullable<DatabaseDependencies['beforeUpgrade']>>(async () => {
    versions.push(...(await indexedDB.databases()));
    expect(await readAnyVersion('progress', readIds)).toEqual(allEvents.map(({ id }) => id).sort());
  });
  const store = openTestStore({ beforeUpgrade });
  expect(await unwrapValue(store.summary())).toEqual({ events: allEvents.length, device: 'veteran' });
  expect(versions).toEqual([{ name: 'progress', version: schema.version }]);
  store.close();
  await unwrapValue(openTestStore({ beforeUpgrade }).summary());
  expect(beforeUpgrade.mock.calls).toEqual([[true]]);
});

test('an upgrade that only changes the projections says that it leaves the log as it is', async () => {
  resetIndexedDb();
  await createShippedDatabase(shippedSchemas.at(-1)!, 'progress', []);
  const beforeUpgrade = vi.fn<NonNullable<DatabaseDependencies['beforeUpgrade']>>();
  await unwrapValue(openTestStore({ beforeUpgrade }).summary());
  expect(beforeUpgrade.mock.calls).toEqual([[false]]);
});

test('a failed upgrade leaves the old log unchanged, and the next upgrade keeps every event', async () => {
  const [schema] = shippedSchemas;
  const log = Array.from({ length: 250 }, (_, index) =>
    buildNextEvent([], `device${index}`, { kind: 'conceptKept', concept: `concept-${index}` }, index),
  );
  if (schema === undefined) throw new Error('no schema ever shipped');
  resetIndexedDb();
  await createShippedDatabase(schema, 'progress', log);
  const { add } = IDBObjectStore.prototype;
  let writeCount = 0;
  IDBObjectStore.prototype.add = function (this: IDBObjectStore, ...args: Parameters<typeof add>) {
    // The 250 events need several batches, so failing the second write interrupts the upgrade part of the way through.
    if (++writeCount === 2) throw new DOMException('', 'QuotaExceededError');
    return add.apply(this, args);
  } as typeof add;
  try {
    expect(await unwrapError(openTestStore().rows('concept'))).toEqual({ kind: 'update-needs-space' });
  } finally {
    IDBObjectStore.prototype.add = add;
  }
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
  expect(await unwrapValue(openTestStore().events())).toEqual(sortEvents(log));
});

test('an upgrade that a worker reports as blocked is not retried on the page', async () => {
  const schema = shippedSchemas[0]!;
  resetIndexedDb();
  await createShippedDatabase(schema, 'progress', []);
  const store = openTestStore({ upgradeInWorker: async () => failed({ kind: 'blocked' }) });
  expect(await unwrapError(store.summary())).toEqual({ kind: 'blocked' });
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
});

test('if a worker reports success but the database is still old, the page upgrades it', async () => {
  resetIndexedDb();
  await createShippedDatabase(shippedSchemas[0]!, 'progress', []);
  await unwrapValue(openTestStore({ upgradeInWorker: async () => ok(null) }).summary());
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: databaseVersion }]);
});

test('an upgrade is aborted as soon as the learner leaves the page, so that the next page can open the database', async () => {
  const [schema] = shippedSchemas;
  const log = [buildNextEvent([], 'phone', { kind: 'conceptKept', concept: 'lease' }, 0)];
  if (schema === undefined) throw new Error('no schema ever shipped');
  resetIndexedDb();
  await createShippedDatabase(schema, 'progress', log);
  const dependencies = fakeDatabaseDependencies();
  const { add } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.add = function (this: IDBObjectStore, ...args: Parameters<typeof add>) {
    const request = add.apply(this, args);
    dependencies.leave();
    return request;
  } as typeof add;
  try {
    await unwrapError(openTestStore(dependencies).summary());
  } finally {
    IDBObjectStore.prototype.add = add;
  }
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
  expect(await unwrapValue(openTestStore().events())).toEqual(log);
});

test('a large log is stored in a few batches with a few index entries', () => {
  // This is 60 days with 100 grades each, spread over 300 cards.
  const log = Array.from({ length: 6000 }, (_, index) => {
    const timeMs = Math.floor(index / 100) * 86_400_000 + index;
    const grade = buildGradeEvent([], `card-${(index * 7) % 300}`, 'good', timeMs);
    return { ...buildNextEvent([], 'veteran', grade, timeMs), id: `veteran-${index + 1}-n`, seq: index + 1 };
  });
  const batches = packBatches(log);
  // A batch holds 100 events (`EVENTS_PER_BATCH`), and has one index entry for each of its subjects.
  expect(batches).toHaveLength(60);
  expect(batches.reduce((total, { subjects }) => total + subjects.length, 0)).toBeLessThan(400);
  expect(sortEvents(unpackBatches(batches))).toEqual(sortEvents(log));
});

test('on a first visit there is nothing to upgrade', async () => {
  resetIndexedDb();
  const beforeUpgrade = vi.fn<NonNullable<DatabaseDependencies['beforeUpgrade']>>();
  await unwrapValue(openTestStore({ beforeUpgrade }).summary());
  expect(beforeUpgrade).not.toHaveBeenCalled();
});

test('the list of shipped schemas ends with the current one', async () => {
  // The database version is the schema version times 1000, plus the projection version.
  expect(Math.floor(databaseVersion / 1000)).toBe(shippedSchemas.at(-1)?.schema);
});
