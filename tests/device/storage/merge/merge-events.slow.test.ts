import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { createSharedConnection } from '#device/storage/database/connection.ts';
import { selectNewEvents, mergeEvents } from '#device/storage/merge/merge-events.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { Connection } from '#device/storage/database/schema.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import { openSyncedLog } from '#optional/sync/worker/synced-log.ts';
import { buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import { watchRowWrites } from '#tests/support/row-writes.ts';
import { resetIndexedDb, openTestStore, fakeDatabaseDependencies, unwrapValue } from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const START_MS = Date.UTC(2026, 2, 1, 12);
const HOUR_MS = 3_600_000;

afterEach(() => void vi.restoreAllMocks());

async function expectRowsMatchReplay(store: ProgressStore): Promise<void> {
  const rows = await Promise.all([...allSubjectKinds].map((kind) => unwrapValue(store.rows(kind))));
  const replayedRows = replayLog(await unwrapValue(store.events()), fsrs);
  const serialiseAndSort = (values: readonly unknown[]) => values.map((row) => JSON.stringify(row)).sort();
  expect(serialiseAndSort(rows.flat())).toEqual(serialiseAndSort([...replayedRows.values()]));
}

const goodGrade = buildGradeEvent([], 'any', 'good', START_MS);

/**
 * Builds the events with sequence numbers `from` to `to` inclusive, for a device that grades one of 500 cards every
 * hour. An event's `tick` is its logical time, which orders the log, and `offset` is its UTC offset.
 */
const buildGrades = (device: string, from: number, to: number): readonly LogEvent[] =>
  Array.from({ length: to - from + 1 }, (_, index) => {
    const seq = from + index;
    const at = START_MS + seq * HOUR_MS;
    return { ...goodGrade, card: `card-${seq % 500}`, id: `${device}-${seq}-n`, device, seq, at, offset: 0, tick: at };
  });

/**
 * Spies on `getAll`, and returns live counts of the events that it reads, by transaction mode. Reads with `get` or a
 * cursor aren't counted. `onRead` is called after every successful `getAll`, on any store or index.
 */
function spyOnLogReads(onRead: () => void = () => {}): Record<string, number> {
  const counts: Record<string, number> = { readonly: 0, readwrite: 0 };
  for (const source of [IDBObjectStore.prototype, IDBIndex.prototype]) {
    // oxlint-disable-next-line typescript/unbound-method -- it is applied to its object below
    const { getAll } = source;
    vi.spyOn(source, 'getAll').mockImplementation(function (this: IDBObjectStore | IDBIndex, ...args) {
      const request = getAll.apply(this, args);
      request.addEventListener('success', () => {
        const { mode } = ('objectStore' in this ? this.objectStore : this).transaction;
        counts[mode] = (counts[mode] ?? 0) + request.result.flatMap((record) => record.events ?? []).length;
        onRead();
      });
      return request;
    });
  }
  return counts;
}

test('when each device delivers its events in small chunks, the rows always match a replay of the log', async () => {
  const deliveriesArbitrary = fc.array(fc.record({ device: fc.nat(2), size: fc.integer({ min: 1, max: 4 }) }), {
    minLength: 30,
  });
  await fc.assert(
    fc.property(historyArbitrary, deliveriesArbitrary, async ({ all: allEvents }, deliveries) => {
      resetIndexedDb();
      const store = openTestStore();
      const undeliveredEvents = [0, 1, 2].map((deviceNumber) =>
        allEvents.filter(({ device }) => device === `device${deviceNumber}`),
      );
      for (const { device, size } of deliveries) {
        const chunk = undeliveredEvents[device]?.splice(0, size) ?? [];
        if (chunk.length === 0) continue;
        expect((await unwrapValue(store.merge(chunk))).added).toBe(chunk.length);
        await expectRowsMatchReplay(store);
      }
      // A new local event of any kind must sort after all the merged ones.
      const [lastEvent] = await unwrapValue(
        store.append([{ kind: 'conceptKept', concept: 'a' }], { at: START_MS, offset: 0 }),
      );
      expect(sortEvents(await unwrapValue(store.events())).at(-1)).toEqual(lastEvent);
    }),
    { numRuns: chooseSweepSize(30, 100) },
  );
});

test('a day’s events from another device are merged without reading the log', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(buildGrades('phone', 1, 4000)));
  const reads = spyOnLogReads();
  expect((await unwrapValue(store.merge(buildGrades('phone', 4001, 4100)))).added).toBe(100);
  expect(reads).toEqual({ readonly: 0, readwrite: 0 });
  await expectRowsMatchReplay(store);
});

test('an undo that arrived before its grade still cancels it, even with an earlier tick', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const [grade] = buildGrades('phone', 1, 1) as readonly [LogEvent];
  const commonFields = { id: 'laptop-1-n', device: 'laptop', seq: 1, at: 5, offset: 0, tick: 5 };
  // 864e5 is the number of milliseconds in a day.
  const undo = {
    ...commonFields,
    kind: 'gradeUndone',
    target: grade.id,
    card: 'card-1',
    day: Math.floor(grade.at / 864e5),
  };
  await unwrapValue(store.merge([undo]));
  await unwrapValue(store.merge([grade]));
  expect(await unwrapValue(store.row('card', 'card-1'))).toBeUndefined();
});

test('a grade can be stored in the middle of a large merge, whose write transaction does not re-read the log', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(buildGrades('phone', 1, 4000)));
  const finishOrder: string[] = [];
  let pendingGrade: Promise<unknown> | undefined;
  const reads = spyOnLogReads(() => {
    pendingGrade ??= store
      .append([{ ...goodGrade, card: 'card-7' }], { at: START_MS + 5000 * HOUR_MS, offset: 0 })
      .then(() => finishOrder.push('grade'));
  });
  await unwrapValue(store.merge(buildGrades('laptop', 1, 3500)));
  finishOrder.push('merge');
  expect(finishOrder).toEqual(['grade', 'merge']);
  // The write transaction only reads the grade that was appended during the merge.
  expect(reads['readwrite']).toBe(1);
  // 4,000 from the phone, 3,500 from the laptop and the one grade.
  expect((await unwrapValue(store.summary())).events).toBe(7501);
  await expectRowsMatchReplay(store);
});

test('a grade that arrives after a merge has read the whole log still counts in the rows that the merge writes', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(buildGrades('phone', 1, 20)));
  const withGradeAfterRead = (connection: Connection) =>
    ({
      get: connection.get.bind(connection),
      transaction: connection.transaction.bind(connection),
      getAll: async (name: 'log', range: IDBKeyRange | null, count: number) => {
        const batches = await connection.getAll(name, range, count);
        const time = { at: START_MS + 5000 * HOUR_MS, offset: 0 };
        // An empty result means that the merge has finished reading the log.
        if (batches.length === 0) await unwrapValue(store.append([{ ...goodGrade, card: 'card-7' }], time));
        return batches;
      },
    }) as Connection;
  const options = fakeDatabaseDependencies();
  const { run, close } = createSharedConnection('progress', options, async () => {});
  await unwrapValue(
    run((connection) => mergeEvents(withGradeAfterRead(connection), buildGrades('laptop', 1, 3500), options)).finally(
      close,
    ),
  );
  // 20 from the phone, 3,500 from the laptop and the one grade.
  expect((await unwrapValue(store.summary())).events).toBe(3521);
  await expectRowsMatchReplay(store);
});

test('two concurrent large merges produce the union of their events', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const reports = await Promise.all(
    [1, 101].map((from) => unwrapValue(store.merge(buildGrades('phone', from, from + 199)))),
  );
  // The ranges 1–200 and 101–300 overlap, so the second merge only adds 100 events.
  expect(reports.map(({ added }) => added)).toEqual([200, 100]);
  expect(await unwrapValue(store.events())).toHaveLength(300);
  await expectRowsMatchReplay(store);
});

test('a first sync writes each row once', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'a' }], { at: START_MS, offset: 0 }));
  const log = openSyncedLog({ ...fakeDatabaseDependencies(), name: 'progress' });
  const writes = watchRowWrites();
  await unwrapValue(log.merge(buildGrades('phone', 1, 2000), () => {}));
  expect(writes).toHaveLength(replayLog(buildGrades('phone', 1, 2000), fsrs).size);
  await expectRowsMatchReplay(store);
});

test('a merge may fill the log, but is rejected if it would exceed the limit', () => {
  const storedEvents = Array.from<LogEvent>({ length: MAX_LOG_EVENTS - 1 }).fill(buildGrades('phone', 1, 1)[0]!);
  expect(selectNewEvents(storedEvents, buildGrades('laptop', 1, 1)).ok).toBe(true);
  expect(selectNewEvents(storedEvents, buildGrades('laptop', 1, 2))).toEqual({
    ok: false,
    error: { kind: 'too-many-events' },
  });
});
