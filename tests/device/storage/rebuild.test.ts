import { openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { RowsByKind, Subject } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { toStoredRow } from '#device/storage/update-rows.ts';
import { buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';
import { watchRowWrites } from '#tests/support/row-writes.ts';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import { createShippedDatabase, type ShippedSchema, shippedSchemas } from './shipped-schemas.ts';

const at = Date.UTC(2026, 2, 1, 12);
const schema = shippedSchemas.at(-1) as ShippedSchema;

/** A log with one grade for each card, five seconds apart. */
function gradedLog(cards: number): LogEvent[] {
  const log: LogEvent[] = [];
  for (let index = 0; index < cards; index++) {
    const body = buildGradeEvent([], `card-${index}`, 'good', at + index * 5000);
    log.push({
      ...buildNextEvent([], 'veteran', body, at + index * 5000),
      id: `veteran-${index + 1}-n`,
      seq: index + 1,
    });
  }
  return log;
}

/** Writes directly into the database, as another tab would. */
function write(change: (log: IDBObjectStore, meta: IDBObjectStore) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('progress');
    request.addEventListener('error', () => reject(request.error));
    request.onsuccess = () => {
      const transaction = request.result.transaction(['log', 'meta'], 'readwrite');
      change(transaction.objectStore('log'), transaction.objectStore('meta'));
      transaction.oncomplete = () => {
        request.result.close();
        resolve();
      };
    };
  });
}

beforeEach(resetIndexedDb);
afterEach(() => void vi.restoreAllMocks());

test('rows of an older version are rebuilt before anything is read, with progress reported up to the end', async () => {
  const log = gradedLog(12_000);
  await createShippedDatabase(schema, 'progress', log);
  const told: number[] = [];
  const store = openTestStore({ onRebuild: (fraction) => told.push(fraction) });
  expect(await unwrapValue(store.rows('card'))).toHaveLength(12_000);
  expect(told).toEqual([...told].sort((one, other) => one - other));
  expect(told.length).toBeGreaterThan(4);
  expect(told.at(-1)).toBe(1);
  store.close();
  const again: number[] = [];
  await unwrapValue(openTestStore({ onRebuild: (fraction) => again.push(fraction) }).summary());
  expect(again).toEqual([]);
});

test('after a rebuild, events can be found by their subject again', async () => {
  const [first] = gradedLog(1);
  if (first === undefined) throw new Error('no grade');
  const second: LogEvent = { ...first, id: 'veteran-2-n', seq: 2, tick: first.tick + 1 };
  await createShippedDatabase(schema, 'progress', [first, second]);
  const store = openTestStore();
  const [day] = await unwrapValue(store.rows('day'));
  const undo: EventBody = { kind: 'gradeUndone', target: second.id, card: 'card-0', day: day?.day ?? 0 };
  await unwrapValue(store.append([undo], { at: at + 1000, offset: 0 }));
  expect(await unwrapValue(store.row('card', 'card-0'))).toEqual(replayLog([first], fsrs).get('card:card-0'));
});

test('the replay can run in a worker', async () => {
  const log = gradedLog(3);
  await createShippedDatabase(schema, 'progress', log);
  const store = openTestStore({ replayInWorker: async (events) => structuredClone(replayLog(events, fsrs)) });
  expect(await unwrapValue(store.row('card', 'card-2'))).toEqual(replayLog(log, fsrs).get('card:card-2'));
});

test('if the replay cannot run in a worker, the store does it itself', async () => {
  await createShippedDatabase(schema, 'progress', gradedLog(3));
  expect(await unwrapValue(openTestStore({ replayInWorker: async () => null }).rows('card'))).toHaveLength(3);
});

test('if the log grew during the rebuild, it is read again', async () => {
  const [first, second] = gradedLog(2);
  await createShippedDatabase(schema, 'progress', first === undefined ? [] : [first]);
  let passes = 0;
  const store = openTestStore({
    replayInWorker: async (events) => {
      if (++passes === 1) {
        await write((log, meta) => {
          log.add({ lastTick: second?.tick, firstId: second?.id, events: [second], subjects: [] });
          meta.put({ device: 'veteran', nextSeq: 3, events: 2, projection: 0 }, 'head');
        });
      }
      return replayLog(events, fsrs);
    },
  });
  expect(await unwrapValue(store.rows('card'))).toHaveLength(2);
  expect(passes).toBe(2);
});

test('two tabs that rebuild at the same time end with the same rows', async () => {
  const log = gradedLog(50);
  await createShippedDatabase(schema, 'progress', log);
  const one = openTestStore();
  const other = openTestStore();
  const [rows, otherRows] = await Promise.all([unwrapValue(one.rows('card')), unwrapValue(other.rows('card'))]);
  expect(rows).toHaveLength(50);
  expect(otherRows).toEqual(rows);
});

/** Opens a database that has these records in `rows`, with a replay that gives `rebuilt`. */
async function updated(stored: readonly object[], rebuilt: ReadonlyMap<Subject, unknown>) {
  await createShippedDatabase(schema, 'progress', []);
  const before = await openDB('progress');
  for (const record of stored) await before.put('rows', record);
  before.close();
  const writes = watchRowWrites();
  const rows = rebuilt as ReadonlyMap<Subject, RowsByKind['card']>;
  await unwrapValue(openTestStore({ replayInWorker: async () => rows }).summary());
  const records = await (await openDB('progress')).getAll('rows');
  expect(new Set(records)).toEqual(new Set(Array.from(rows, ([subject, row]) => toStoredRow(subject, row))));
  return writes.toSorted();
}

test('an update writes only the rows that have changed, and deletes those that are gone', async () => {
  const rebuilt = replayLog(gradedLog(50), fsrs);
  const changes: Record<string, object> = { 'card:card-1': { row: null }, 'card:card-2': { due: [1, 0] } };
  const stored = Array.from(rebuilt, ([subject, row]) => ({ ...toStoredRow(subject, row), ...changes[subject] }));
  const writes = await updated(
    [...stored.filter(({ subject }) => subject !== 'card:card-3'), { subject: 'card:gone' }],
    rebuilt,
  );
  expect(writes).toEqual(['card:card-1', 'card:card-2', 'card:card-3', 'card:gone']);
});

test('an update tells rows apart by all that the browser stores of them', async () => {
  const unequal = [
    [new Map([['a', 1]]), new Map([['a', 2]])],
    [new Set('ab'), new Set('ba')],
    [new Set(), new Map()],
    [new Date(1), new Date(2)],
    [Uint8Array.of(1).buffer, Uint8Array.of(2).buffer],
    [Uint8Array.of(1), [1]],
    [{ a: undefined }, {}],
    [{ a: undefined }, { b: undefined }],
    [
      { a: 1, b: 1 },
      { b: 1, a: 1 },
    ],
    [new Array(2), []],
    [Number.NaN, null],
  ];
  const same = { days: new Map([['a', [Number.NaN]]]), away: new Set('a'), none: undefined };
  const rows = [...unequal, [same, same]].map(([old, row], index) => ({
    subject: `day:${index + 10}` as const,
    old,
    row,
  }));
  const writes = await updated(
    rows.map(({ subject, old }) => ({ subject, row: old })),
    new Map(rows.map(({ subject, row }) => [subject, row])),
  );
  expect(writes).toEqual(rows.slice(0, -1).map(({ subject }) => subject));
});

test('if the old rows cannot be read, an update replaces them all', async () => {
  // oxlint-disable-next-line typescript/unbound-method -- it is applied to its object below
  const { getAll } = IDBObjectStore.prototype;
  let isDamaged = true;
  vi.spyOn(IDBObjectStore.prototype, 'getAll').mockImplementation(function (this: IDBObjectStore, ...asked) {
    if (this.name !== 'rows' || !isDamaged) return getAll.apply(this, asked);
    isDamaged = false;
    throw new DOMException('Failed to read large IndexedDB value', 'NotReadableError');
  });
  const rebuilt = replayLog(gradedLog(2), fsrs);
  const stored = Array.from(rebuilt, ([subject, row]) => toStoredRow(subject, row));
  expect(await updated([...stored, { subject: 'card:gone' }], rebuilt)).toHaveLength(rebuilt.size);
});
