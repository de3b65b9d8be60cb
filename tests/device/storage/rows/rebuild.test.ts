import { openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import { findRowChanges } from '#device/storage/rows/row-changes.ts';
import { toStoredRow } from '#device/storage/rows/update-rows.ts';
import { upgradeAndRebuild } from '#device/storage/database/upgrade-and-rebuild.ts';
import { buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';
import { watchRowWrites } from '#tests/support/row-writes.ts';
import { fakeDatabaseDependencies, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import {
  createShippedDatabase,
  type ShippedSchema,
  shippedSchemas,
} from '#tests/device/storage/database/shipped-schemas.ts';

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

test('once a worker has upgraded the database, the page has nothing to rebuild', async () => {
  const log = buildGradedLog(3);
  await createShippedDatabase(schema, 'progress', log);
  const onRebuild = vi.fn<(fraction: number) => void>();
  const store = openTestStore({
    upgradeInWorker: (request) => upgradeAndRebuild(request, fakeDatabaseDependencies(), () => {}),
    onRebuild,
  });
  expect(await unwrapValue(store.row('card', 'card-2'))).toEqual(replayLog(log, fsrs).get('card:card-2'));
  expect(onRebuild).not.toHaveBeenCalled();
});

test('if the worker dies between the upgrade and the rebuild, the store rebuilds the rows itself', async () => {
  await createShippedDatabase(schema, 'progress', buildGradedLog(3));
  const upgradeInWorker = () => openDB('progress', databaseVersion).then((database) => (database.close(), null));
  expect(await unwrapValue(openTestStore({ upgradeInWorker }).rows('card'))).toHaveLength(3);
});

test('if the log grew during the rebuild, it is read again', async () => {
  const [firstGrade, secondGrade] = buildGradedLog(2) as [LogEvent, LogEvent];
  await createShippedDatabase(schema, 'progress', [firstGrade]);
  const otherTab = await openDB('progress', databaseVersion);
  const onRebuild = vi.fn<(fraction: number) => void>().mockImplementationOnce(() => {
    void otherTab.add('log', {
      lastTick: secondGrade.tick,
      firstId: secondGrade.id,
      events: [secondGrade],
      subjects: [],
    });
    void otherTab.put('meta', { device: 'veteran', nextSeq: 3, events: 2, projection: 0 }, 'head');
  });
  expect(await unwrapValue(openTestStore({ onRebuild }).rows('card'))).toHaveLength(2);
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
 * Opens a database that has `log`, and `storedRecords` in its `rows` store. Checks that the store then contains exactly
 * the log's rows, and returns the subjects that were written or deleted, sorted.
 */
async function rebuildAndListWrites(storedRecords: readonly object[], log: readonly LogEvent[]) {
  await createShippedDatabase(schema, 'progress', log);
  const connection = await openDB('progress');
  for (const record of storedRecords) await connection.put('rows', record);
  connection.close();
  const writes = watchRowWrites();
  await unwrapValue(openTestStore().summary());
  const records = await (await openDB('progress')).getAll('rows');
  const rebuiltRecords = Array.from(replayLog(log, fsrs), ([subject, row]) => toStoredRow(subject, row));
  expect(new Set(records)).toEqual(new Set(rebuiltRecords));
  return writes.toSorted();
}

test('a rebuild writes only the rows that have changed, and deletes those that no longer exist', async () => {
  const log = buildGradedLog(50);
  const rebuiltRows = replayLog(log, fsrs);
  // Store a wrong row for card 1 and a wrong due index for card 2. Card 3 is left out below, and 'card:gone' is added.
  const changes: Record<string, object> = { 'card:card-1': { row: null }, 'card:card-2': { due: [1, 0] } };
  const storedRecords = Array.from(rebuiltRows, ([subject, row]) => ({
    ...toStoredRow(subject, row),
    ...changes[subject],
  }));
  const writes = await rebuildAndListWrites(
    [...storedRecords.filter(({ subject }) => subject !== 'card:card-3'), { subject: 'card:gone' }],
    log,
  );
  expect(writes).toEqual(['card:card-1', 'card:card-2', 'card:card-3', 'card:gone']);
});

test('a rebuild detects any difference between rows that the browser would store', () => {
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
    subject: `day:${index}` as const,
    old,
    row,
  }));
  const { changedRows } = findRowChanges(
    rows.map(({ subject, old }) => ({ subject, row: old as never })),
    new Map(rows.map(({ subject, row }) => [subject, row as never])),
  );
  expect(changedRows.map(({ subject }) => subject)).toEqual(rows.slice(0, -1).map(({ subject }) => subject));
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
  const log = buildGradedLog(2);
  const rebuiltRows = replayLog(log, fsrs);
  const storedRecords = Array.from(rebuiltRows, ([subject, row]) => toStoredRow(subject, row));
  expect(await rebuildAndListWrites([...storedRecords, { subject: 'card:gone' }], log)).toHaveLength(rebuiltRows.size);
});
