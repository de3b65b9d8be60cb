import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { createSharedConnection } from '#device/storage/connection.ts';
import { mergeInSteps } from '#device/storage/merge-in-steps.ts';
import { selectNewEvents, mergeEvents } from '#device/storage/merge-events.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { Connection } from '#device/storage/schema.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import { openSyncedLog } from '#device/sync/synced-log.ts';
import { buildGradeEvent, historyArbitrary } from '#tests/support/histories.ts';
import { watchRowWrites } from '#tests/support/row-writes.ts';
import {
  unwrapError,
  resetIndexedDb,
  openTestStore,
  fakeDatabaseDependencies,
  unwrapValue,
} from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const START_MS = Date.UTC(2026, 2, 1, 12);
const HOUR_MS = 3_600_000;

afterEach(() => void vi.restoreAllMocks());

async function expectReplayed(store: ProgressStore): Promise<void> {
  const rows = await Promise.all([...allSubjectKinds].map((kind) => unwrapValue(store.rows(kind))));
  const replayed = replayLog(await unwrapValue(store.events()), fsrs);
  const sorted = (values: readonly unknown[]) => values.map((row) => JSON.stringify(row)).sort();
  expect(sorted(rows.flat())).toEqual(sorted([...replayed.values()]));
}

const good = buildGradeEvent([], 'any', 'good', START_MS);

/** The grades with the seqs `from` to `to` of a device that grades one of 500 cards every hour. */
const gradesOf = (device: string, from: number, to: number): readonly LogEvent[] =>
  Array.from({ length: to - from + 1 }, (_, index) => {
    const seq = from + index;
    const at = START_MS + seq * HOUR_MS;
    return { ...good, card: `card-${seq % 500}`, id: `${device}-${seq}-n`, device, seq, at, offset: 0, tick: at };
  });

/** Counts the events that are read from the log from now on, by the mode of their transaction. */
function countReads(onRead: () => void = () => {}): Record<string, number> {
  const counts: Record<string, number> = { readonly: 0, readwrite: 0 };
  for (const source of [IDBObjectStore.prototype, IDBIndex.prototype]) {
    // oxlint-disable-next-line typescript/unbound-method -- it is applied to its object below
    const { getAll } = source;
    vi.spyOn(source, 'getAll').mockImplementation(function (this: IDBObjectStore | IDBIndex, ...asked) {
      const request = getAll.apply(this, asked);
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

test('when each device delivers its events in small parts, the rows are always those of a replay', async () => {
  const parts = fc.array(fc.record({ device: fc.nat(2), size: fc.integer({ min: 1, max: 4 }) }), { minLength: 30 });
  await fc.assert(
    fc.asyncProperty(historyArbitrary, parts, async ({ all }, turns) => {
      resetIndexedDb();
      const store = openTestStore();
      const waiting = [0, 1, 2].map((number) => all.filter(({ device }) => device === `device${number}`));
      for (const { device, size } of turns) {
        const part = waiting[device]?.splice(0, size) ?? [];
        if (part.length === 0) continue;
        expect((await unwrapValue(store.merge(part))).added).toBe(part.length);
        await expectReplayed(store);
      }
      const [last] = await unwrapValue(
        store.append([{ kind: 'conceptKept', concept: 'a' }], { at: START_MS, offset: 0 }),
      );
      expect(sortEvents(await unwrapValue(store.events())).at(-1)).toEqual(last);
    }),
    { numRuns: chooseSweepSize(30, 100) },
  );
});

test('a day of another device is merged without reading the log', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(gradesOf('phone', 1, 4000)));
  const reads = countReads();
  expect((await unwrapValue(store.merge(gradesOf('phone', 4001, 4100)))).added).toBe(100);
  expect(reads).toEqual({ readonly: 0, readwrite: 0 });
  await expectReplayed(store);
});

test('an undo that arrived before its grade still counts, even with an earlier tick', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const [grade] = gradesOf('phone', 1, 1) as readonly [LogEvent];
  const head = { id: 'laptop-1-n', device: 'laptop', seq: 1, at: 5, offset: 0, tick: 5 };
  const undo = { ...head, kind: 'gradeUndone', target: grade.id, card: 'card-1', day: Math.floor(grade.at / 864e5) };
  await unwrapValue(store.merge([undo]));
  await unwrapValue(store.merge([grade]));
  expect(await unwrapValue(store.row('card', 'card-1'))).toBeUndefined();
});

test('a grade is stored in the middle of a large merge, whose transaction does not read the log', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(gradesOf('phone', 1, 4000)));
  const done: string[] = [];
  let grading: Promise<unknown> | undefined;
  const reads = countReads(() => {
    grading ??= store
      .append([{ ...good, card: 'card-7' }], { at: START_MS + 5000 * HOUR_MS, offset: 0 })
      .then(() => done.push('grade'));
  });
  await unwrapValue(store.merge(gradesOf('laptop', 1, 3500)));
  done.push('merge');
  expect(done).toEqual(['grade', 'merge']);
  expect(reads['readwrite']).toBe(1);
  expect((await unwrapValue(store.summary())).events).toBe(7501);
  await expectReplayed(store);
});

test('a grade that comes after a merge has read the whole log still counts in the rows that the merge writes', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.merge(gradesOf('phone', 1, 20)));
  const gradingAfterRead = (connection: Connection) =>
    ({
      get: connection.get.bind(connection),
      transaction: connection.transaction.bind(connection),
      getAll: async (name: 'log', range: IDBKeyRange | null, count: number) => {
        const batches = await connection.getAll(name, range, count);
        const time = { at: START_MS + 5000 * HOUR_MS, offset: 0 };
        if (batches.length === 0) await unwrapValue(store.append([{ ...good, card: 'card-7' }], time));
        return batches;
      },
    }) as Connection;
  const options = fakeDatabaseDependencies();
  const { run, close } = createSharedConnection('progress', options, async () => {});
  await unwrapValue(
    run((connection) => mergeEvents(gradingAfterRead(connection), gradesOf('laptop', 1, 3500), options)).finally(close),
  );
  expect((await unwrapValue(store.summary())).events).toBe(3521);
  await expectReplayed(store);
});

test('two large merges at once give the union', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const reports = await Promise.all(
    [1, 101].map((from) => unwrapValue(store.merge(gradesOf('phone', from, from + 199)))),
  );
  expect(reports.map(({ added }) => added)).toEqual([200, 100]);
  expect(await unwrapValue(store.events())).toHaveLength(300);
  await expectReplayed(store);
});

/** Merges into the log of `openStore`, and calls `afterStep` between two transactions. */
function inSteps(events: readonly LogEvent[], afterStep: (fraction: number) => void, stepSize?: number) {
  const options = { ...fakeDatabaseDependencies(), onProgress: afterStep };
  const { run, close } = createSharedConnection('progress', options, async () => {});
  return run((connection) => mergeInSteps(connection, events, options, stepSize)).finally(close);
}

test('a merge in steps gives the union and its rows, whichever events the log had before', async () => {
  await fc.assert(
    fc.asyncProperty(historyArbitrary, fc.infiniteStream(fc.boolean()), async ({ all }, isKnownBefore) => {
      resetIndexedDb();
      const store = openTestStore();
      const before = all.filter(() => isKnownBefore.next().value);
      // These grades are about the same cards and fill several batches, so that there are several steps.
      const cards = all.flatMap((event) => ('card' in event ? [event.card] : []));
      const filling = gradesOf('filler', 1, 250).map((event, at) => ({ ...event, card: cards[at % 9] ?? 'other' }));
      await unwrapValue(store.merge(before));
      const { added } = await unwrapValue(inSteps([...all, ...filling], () => {}, 1));
      expect(added).toBe(all.length - before.length + filling.length);
      expect(await unwrapValue(store.events())).toEqual(sortEvents([...all, ...filling]));
      await expectReplayed(store);
      expect((await unwrapValue(store.merge(all.slice(-1)))).added).toBe(0);
      const [last] = await unwrapValue(
        store.append([{ kind: 'conceptKept', concept: 'a' }], { at: START_MS, offset: 0 }),
      );
      expect((await unwrapValue(store.events())).at(-1)).toEqual(last);
    }),
    { numRuns: 30 },
  );
});

test('between the steps of a merge, grades are stored and another merge may change the log', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const time = { at: START_MS + 5000 * HOUR_MS, offset: 0 };
  await unwrapValue(store.append([good], time));
  const sizes: Promise<number>[] = [];
  let restoring: Promise<unknown> | undefined;
  await unwrapValue(
    inSteps(
      gradesOf('phone', 1, 3000),
      (fraction) => {
        const graded = unwrapValue(store.append([{ ...good, card: 'card-99' }], time));
        sizes.push(graded.then(() => unwrapValue(store.summary())).then(({ events }) => events));
        if (fraction > 0.3) restoring ??= unwrapValue(store.merge(gradesOf('laptop', 1, 10)));
      },
      1,
    ),
  );
  await Promise.all([restoring, ...sizes]);
  expect(await sizes[0]).toBeLessThan(3000);
  expect((await unwrapValue(store.summary())).events).toBe(3011 + sizes.length);
  expect(await unwrapValue(store.events())).toHaveLength(3011 + sizes.length);
  await expectReplayed(store);
});

test('a merge in steps that is cut off leaves a sound log, and the next one adds the rest', async () => {
  resetIndexedDb();
  const store = openTestStore();
  const grades = gradesOf('phone', 1, 3000);
  await unwrapError(
    inSteps(grades, () => {
      throw new DOMException('The disk is full', 'QuotaExceededError');
    }),
  );
  const { events } = await unwrapValue(store.summary());
  expect(events).toBeGreaterThan(0);
  await expectReplayed(store);
  expect(await unwrapValue(inSteps(grades, () => {}))).toEqual({ added: 3000 - events });
  expect(await unwrapValue(store.events())).toEqual(grades);
  await expectReplayed(store);
});

test('a first sync writes each row once, and a device that has cards gets the events in steps', async () => {
  resetIndexedDb();
  const store = openTestStore();
  await unwrapValue(store.append([{ kind: 'conceptKept', concept: 'a' }], { at: START_MS, offset: 0 }));
  const log = openSyncedLog({ ...fakeDatabaseDependencies(), name: 'progress' });
  const writes = watchRowWrites();
  await unwrapValue(log.merge(gradesOf('phone', 1, 2000), () => {}));
  expect(writes).toHaveLength(replayLog(gradesOf('phone', 1, 2000), fsrs).size);
  await expectReplayed(store);
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  await unwrapValue(log.merge(gradesOf('laptop', 1, 1000), () => {}));
  expect(transactions.mock.calls.filter(([, mode]) => mode === 'readwrite').length).toBeGreaterThan(1);
});

test('a merge may fill the log, but is refused if it would exceed the limit', () => {
  const stored = Array.from<LogEvent>({ length: MAX_LOG_EVENTS - 1 }).fill(gradesOf('phone', 1, 1)[0]!);
  expect(selectNewEvents(stored, gradesOf('laptop', 1, 1)).ok).toBe(true);
  expect(selectNewEvents(stored, gradesOf('laptop', 1, 2))).toEqual({ ok: false, error: { kind: 'too-many-events' } });
});
