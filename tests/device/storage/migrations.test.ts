import * as fc from 'fast-check';
import { IDBObjectStore } from 'fake-indexeddb';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { replay } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { eventsAtAnyVersion, readAnyVersion } from '#device/storage/any-version.ts';
import { databaseVersion, type DatabaseDependencies } from '#device/storage/database.ts';
import type { Connection } from '#device/storage/schema.ts';
import { eventsIn } from '#device/storage/log-batches.ts';
import { packBatches } from '#device/storage/packing.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import { eventAfter, gradeOf, histories } from '#tests/support/histories.ts';
import { errorOf, freshBrowser, openStore, testDependencies, valueOf } from '#tests/support/stores.ts';
import { inOrder } from '#study/progress/log/event-order.ts';
import { createShipped, shippedSchemas } from './shipped-schemas.ts';

test.each(shippedSchemas)(
  'a database of schema $schema keeps its device and every event, and its rows are computed anew',
  async (shipped) => {
    await fc.assert(
      fc.asyncProperty(histories, async ({ all }) => {
        freshBrowser();
        await createShipped(shipped, 'progress', all);
        const store = openStore();
        expect(await valueOf(store.events())).toEqual(inOrder(all));
        expect(await valueOf(store.summary())).toEqual({ events: all.length, device: 'veteran' });
        const rows = await Promise.all([...allSubjectKinds].map((kind) => valueOf(store.rows(kind))));
        expect(new Set(rows.flat().map((row) => JSON.stringify(row)))).toEqual(
          new Set(Array.from(replay(all, fsrs).values(), (row) => JSON.stringify(row))),
        );
        store.close();
      }),
      { numRuns: 20 },
    );
  },
);

test('the upgrade of an older database waits until the old log has been read', async () => {
  const [schema] = shippedSchemas;
  const [{ all } = { all: [] }] = fc.sample(histories, 1);
  if (schema === undefined || all.length === 0) throw new Error('there is something to upgrade');
  freshBrowser();
  await createShipped(schema, 'progress', all);
  const versions: unknown[] = [];
  const readIds = async (connection: Connection) => (await eventsAtAnyVersion(connection)).map(({ id }) => id).sort();
  const beforeUpgrade = vi.fn<NonNullable<DatabaseDependencies['beforeUpgrade']>>(async () => {
    versions.push(...(await indexedDB.databases()));
    expect(await readAnyVersion('progress', readIds)).toEqual(all.map(({ id }) => id).sort());
  });
  const store = openStore({ beforeUpgrade });
  expect(await valueOf(store.summary())).toEqual({ events: all.length, device: 'veteran' });
  expect(versions).toEqual([{ name: 'progress', version: schema.version }]);
  store.close();
  await valueOf(openStore({ beforeUpgrade }).summary());
  expect(beforeUpgrade).toHaveBeenCalledTimes(1);
});

test('an upgrade that fails leaves the old log as it was, and the next upgrade keeps every event', async () => {
  const [schema] = shippedSchemas;
  const log = Array.from({ length: 250 }, (_, index) =>
    eventAfter([], `device${index}`, { kind: 'conceptKept', concept: `concept-${index}` }, index),
  );
  if (schema === undefined) throw new Error('no schema ever shipped');
  freshBrowser();
  await createShipped(schema, 'progress', log);
  const { add } = IDBObjectStore.prototype;
  let written = 0;
  IDBObjectStore.prototype.add = function (this: IDBObjectStore, ...given: Parameters<typeof add>) {
    if (++written === 2) throw new DOMException('', 'QuotaExceededError');
    return add.apply(this, given);
  } as typeof add;
  try {
    expect(await errorOf(openStore().summary())).toEqual({ kind: 'quota' });
  } finally {
    IDBObjectStore.prototype.add = add;
  }
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
  expect(await valueOf(openStore().events())).toEqual(inOrder(log));
});

test('an upgrade that a worker reports as blocked is not tried again on the page', async () => {
  const schema = shippedSchemas[0]!;
  freshBrowser();
  await createShipped(schema, 'progress', []);
  const store = openStore({ upgradeInWorker: async () => failed({ kind: 'blocked' }) });
  expect(await errorOf(store.summary())).toEqual({ kind: 'blocked' });
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
});

test('an upgrade ends at once if the learner leaves the page, so that the next page can open the database', async () => {
  const [schema] = shippedSchemas;
  const log = [eventAfter([], 'phone', { kind: 'conceptKept', concept: 'lease' }, 0)];
  if (schema === undefined) throw new Error('no schema ever shipped');
  freshBrowser();
  await createShipped(schema, 'progress', log);
  const dependencies = testDependencies();
  const { add } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.add = function (this: IDBObjectStore, ...given: Parameters<typeof add>) {
    const request = add.apply(this, given);
    dependencies.leave();
    return request;
  } as typeof add;
  try {
    await errorOf(openStore(dependencies).summary());
  } finally {
    IDBObjectStore.prototype.add = add;
  }
  expect(await indexedDB.databases()).toEqual([{ name: 'progress', version: schema.version }]);
  expect(await valueOf(openStore().events())).toEqual(log);
});

test('a large log is stored in a few batches with a few index entries', () => {
  const log = Array.from({ length: 6000 }, (_, index) => {
    const at = Math.floor(index / 100) * 86_400_000 + index;
    const grade = gradeOf([], `card-${(index * 7) % 300}`, 'good', at);
    return { ...eventAfter([], 'veteran', grade, at), id: `veteran-${index + 1}-n`, seq: index + 1 };
  });
  const batches = packBatches(log);
  expect(batches).toHaveLength(60);
  expect(batches.reduce((entries, { subjects }) => entries + subjects.length, 0)).toBeLessThan(400);
  expect(inOrder(eventsIn(batches))).toEqual(inOrder(log));
});

test('on a first visit there is nothing to upgrade', async () => {
  freshBrowser();
  const beforeUpgrade = vi.fn<NonNullable<DatabaseDependencies['beforeUpgrade']>>();
  await valueOf(openStore({ beforeUpgrade }).summary());
  expect(beforeUpgrade).not.toHaveBeenCalled();
});

test('the list of shipped schemas ends with the current one', async () => {
  expect(Math.floor(databaseVersion / 1000)).toBe(shippedSchemas.at(-1)?.schema);
});
