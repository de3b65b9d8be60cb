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

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const schema = shippedSchemas.at(-1) as ShippedSchema;

/** Builds a log with one grade for each card, five seconds apart. */
function buildGradedLog(cardCount: number): LogEvent[] {
  const log: LogEvent[] = [];
  for (let index = 0; index < cardCount; index++) {
    const body = buildGradeEvent([], `card-${index}`, 'good', NOON_MS + index * 5000);
    log.push({
      ...buildNextEvent([], 'veteran', body, NOON_MS + index * 5000),
      id: `veteran-${index + 1}-n`,
      seq: index + 1,
    });
  }
  return log;
}

/** Writes directly into the database, as another tab would. */
function writeDirectly(change: (log: IDBObjectStore, meta: IDBObjectStore) => void): Promise<void> {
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

test('rows from an older version are rebuilt before anything is read, and progress is reported up to 1', async () => {
  const log = buildGradedLog(12_000);
  await createShippedDatabase(schema, 'progress', log);
  const fractions: number[] = [];
  const store = openTestStore({ onRebuild: (fraction) => fractions.push(fraction) });
  expect(await unwrapValue(store.rows('card'))).toHaveLength(12_000);
  expect(fractions).toEqual([...fractions].sort((a, b) => a - b));
  expect(fractions.length).toBeGreaterThan(4);
  expect(fractions.at(-1)).toBe(1);
  store.close();
  const secondOpenFractions: number[] = [];
  await unwrapValue(openTestStore({ onRebuild: (fraction) => secondOpenFractions.push(fraction) }).summary());
  expect(secondOpenFractions).toEqual([]);
});

test('after a rebuild, events can be found by their subject again', async () => {
  const [firstGrade] = buildGradedLog(1);
  if (firstGrade === undefined) throw new Error('no grade');
  const secondGrade: LogEvent = { ...firstGrade, id: 'veteran-2-n', seq: 2, tick: firstGrade.tick + 1 };
  await createShippedDatabase(schema, 'progress', [firstGrade, secondGrade]);
  const store = openTestStore();
  const [day] = await unwrapValue(store.rows('day'));
  const undo: EventBody = { kind: 'gradeUndone', target: secondGrade.id, card: 'card-0', day: day?.day ?? 0 };
  await unwrapValue(store.append([undo], { at: NOON_MS + 1000, offset: 0 }));
  expect(await unwrapValue(store.row('card', 'card-0'))).toEqual(replayLog([firstGrade], fsrs).get('card:card-0'));
});

test('the replay can run in a worker', async () => {
  const log = buildGradedLog(3);
  await createShippedDatabase(schema, 'progress', log);
  const store = openTestStore({ replayInWorker: async (events) => structuredClone(replayLog(events, fsrs)) });
  expect(await unwrapValue(store.row('card', 'card-2'))).toEqual(replayLog(log, fsrs).get('card:card-2'));
});

test('if the replay cannot run in a worker, the store runs it on this thread', async () => {
  await createShippedDatabase(schema, 'progress', buildGradedLog(3));
  expect(await unwrapValue(openTestStore({ replayInWorker: async () => null }).rows('card'))).toHaveLength(3);
});

test('if the log grew during the rebuild, it is read again', async () => {
  const [firstGrade, secondGrade] = buildGradedLog(2);
  await createShippedDatabase(schema, 'progress', firstGrade === undefined ? [] : [firstGrade]);
  let replayCount = 0;
  const store = openTestStore({
    replayInWorker: async (events) => {
      if (++replayCount === 1) {
        await writeDirectly((log, meta) => {
          log.add({ lastTick: secondGrade?.tick, firstId: secondGrade?.id, events: [secondGrade], subjects: [] });
          meta.put({ device: 'veteran', nextSeq: 3, events: 2, projection: 0 }, 'head');
        });
      }
      return replayLog(events, fsrs);
    },
  });
  expect(await unwrapValue(store.rows('card'))).toHaveLength(2);
  expect(replayCount).toBe(2);
});

test('two tabs that rebuild at the same time end up with the same rows', async () => {
  const log = buildGradedLog(50);
  await createShippedDatabase(schema, 'progress', log);
  const firstTab = openTestStore();
  const secondTab = openTestStore();
  const [rows, otherRows] = await Promise.all([
    unwrapValue(firstTab.rows('card')),
    unwrapValue(secondTab.rows('card')),
  ]);
  expect(rows).toHaveLength(50);
  expect(otherRows).toEqual(rows);
});

/**
 * Opens a database whose `rows` store contains `storedRecords`, with a replay that returns `rebuiltRows`. Checks that
 * the store then contains exactly those rows, and returns the subjects that were written or deleted, sorted.
 */
async function rebuildAndListWrites(storedRecords: readonly object[], rebuiltRows: ReadonlyMap<Subject, unknown>) {
  await createShippedDatabase(schema, 'progress', []);
  const connection = await openDB('progress');
  for (const record of storedRecords) await connection.put('rows', record);
  connection.close();
  const writes = watchRowWrites();
  const rows = rebuiltRows as ReadonlyMap<Subject, RowsByKind['card']>;
  await unwrapValue(openTestStore({ replayInWorker: async () => rows }).summary());
  const records = await (await openDB('progress')).getAll('rows');
  expect(new Set(records)).toEqual(new Set(Array.from(rows, ([subject, row]) => toStoredRow(subject, row))));
  return writes.toSorted();
}

test('a rebuild writes only the rows that have changed, and deletes those that no longer exist', async () => {
  const rebuiltRows = replayLog(buildGradedLog(50), fsrs);
  // Store a wrong row for card 1 and a wrong due index for card 2. Card 3 is left out below, and 'card:gone' is added.
  const changes: Record<string, object> = { 'card:card-1': { row: null }, 'card:card-2': { due: [1, 0] } };
  const storedRecords = Array.from(rebuiltRows, ([subject, row]) => ({
    ...toStoredRow(subject, row),
    ...changes[subject],
  }));
  const writes = await rebuildAndListWrites(
    [...storedRecords.filter(({ subject }) => subject !== 'card:card-3'), { subject: 'card:gone' }],
    rebuiltRows,
  );
  expect(writes).toEqual(['card:card-1', 'card:card-2', 'card:card-3', 'card:gone']);
});

test('a rebuild detects any difference between rows that the browser would store', async () => {
  const unequalPairs = [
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
  const sameValue = { days: new Map([['a', [Number.NaN]]]), away: new Set('a'), none: undefined };
  const rows = [...unequalPairs, [sameValue, sameValue]].map(([old, row], index) => ({
    // Two-digit day numbers keep the subjects in this order when they're sorted as text.
    subject: `day:${index + 10}` as const,
    old,
    row,
  }));
  const writes = await rebuildAndListWrites(
    rows.map(({ subject, old }) => ({ subject, row: old })),
    new Map(rows.map(({ subject, row }) => [subject, row])),
  );
  expect(writes).toEqual(rows.slice(0, -1).map(({ subject }) => subject));
});

test('if the old rows cannot be read, a rebuild replaces them all', async () => {
  // oxlint-disable-next-line typescript/unbound-method -- it is applied to its object below
  const { getAll } = IDBObjectStore.prototype;
  let isDamaged = true;
  vi.spyOn(IDBObjectStore.prototype, 'getAll').mockImplementation(function (this: IDBObjectStore, ...args) {
    if (this.name !== 'rows' || !isDamaged) return getAll.apply(this, args);
    isDamaged = false;
    throw new DOMException('Failed to read large IndexedDB value', 'NotReadableError');
  });
  const rebuiltRows = replayLog(buildGradedLog(2), fsrs);
  const storedRecords = Array.from(rebuiltRows, ([subject, row]) => toStoredRow(subject, row));
  expect(await rebuildAndListWrites([...storedRecords, { subject: 'card:gone' }], rebuiltRows)).toHaveLength(
    rebuiltRows.size,
  );
});
