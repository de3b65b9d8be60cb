/**
 * Stores the learner's progress in IndexedDB. Only the code for reading is here. Everything that changes the log is
 * loaded on demand, so a page that only displays progress stays small.
 */
import { assert } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import type { Instant, StudyDay } from '#study/scheduling/study-day.ts';
import { createChangeNotifier, type ChangeChannel } from './change-notifier.ts';
import { createSharedConnection } from './database/connection.ts';
import type { DatabaseDependencies } from './database/database.ts';
import type { Connection, StoredRow } from './database/schema.ts';
import type { ProgressStore, StoreSummary } from './progress-store.ts';
import { readRowsOfKind } from './rows/rows-of-kind.ts';
import { allSubjectKinds } from './rows/subject-kinds.ts';

export interface IndexedDbOptions extends DatabaseDependencies {
  /** The database's name. */
  readonly name: string;
  /** Notifies other tabs of changes. Without it, they only see a change the next time they read. */
  readonly channel?: ChangeChannel;
  /** Appends in a worker, which notifies the tabs through `channel`. Resolves with `null` if that isn't possible. */
  readonly appendInWorker?: (
    bodies: readonly EventBody[],
    time: Instant,
    token: string,
    onProgress: (fraction: number) => void,
  ) => Promise<Awaited<ReturnType<ProgressStore['append']>> | null>;
  /** Called with a rebuild's progress from 0 to 1, and with 1 if it fails. All other calls wait for the rebuild. */
  readonly onRebuild?: (fraction: number) => void;
  /**
   * Called with a summary of the log each time the database is opened. If the browser has cleared the database, it now
   * contains a new log with a different device ID.
   */
  readonly onOpened?: (log: StoreSummary) => void;
}

/**
 * An import with this many events has about 1,000 cards. Appending more on the main thread would block the page, so a
 * worker does it if one is available.
 */
const MAX_MAIN_THREAD_EVENTS = 4;

/** The database isn't opened until the store is first used. */
export function createIndexedDbStore(options: IndexedDbOptions): ProgressStore {
  const notifier = createChangeNotifier(options.channel);
  let lastDeviceId: string | undefined;
  const { run, close } = createSharedConnection(options.name, options, async (connection) => {
    const head = await connection.get('meta', 'head');
    if (head) options.onOpened?.(head);
    // A new device ID means that the browser cleared storage while the app was open, so everything on screen is stale.
    if (lastDeviceId !== undefined && lastDeviceId !== head?.device) notifier.announce(allSubjectKinds);
    lastDeviceId = head?.device;
    if (head?.projection === projectionVersion) return;
    // The worker that upgrades the database also rebuilds its rows, unless it fails or the browser is killed.
    const { rebuildProjections } = await import('./rows/rebuild.ts');
    await rebuildProjections(connection, options).finally(() => options.onRebuild?.(1));
  });

  /** Reading the log doesn't need the rows, so a backup works even if the database isn't at this app's version. */
  const readLog = async <Value>(read: (connection: Connection) => Promise<Value>) => {
    const result = await run(async (connection) => ok(await read(connection)));
    if (result.ok || !['newer', 'update-needs-space'].includes(result.error.kind)) return result;
    const { readAnyVersion } = await import('./database/any-version.ts');
    const value = await readAnyVersion(options.name, read);
    return value === undefined ? result : ok(value);
  };

  return {
    append: async (bodies, time, token = options.newToken(), onProgress) => {
      const shouldUseWorker = onProgress && options.channel && bodies.length > MAX_MAIN_THREAD_EVENTS;
      const workerResult = shouldUseWorker && (await options.appendInWorker?.(bodies, time, token, onProgress));
      if (workerResult) return workerResult;
      const { appendEvents } = await import('./log/append-events.ts');
      const result = await run((connection) => appendEvents(connection, bodies, time, token, onProgress));
      if (!result.ok) return result;
      notifier.announce(result.value.kinds);
      return ok(result.value.events);
    },
    merge: async (events, onProgress) => {
      const { mergeEvents } = await import('./merge/merge-events.ts');
      const result = await run((connection) =>
        mergeEvents(connection, events, { newToken: options.newToken, onProgress }),
      );
      if (!result.ok) return result;
      notifier.announce(result.value.kinds);
      return ok(result.value.report);
    },
    row: (kind, key) => run(async (connection) => ok(unwrapRow(kind, await connection.get('rows', `${kind}:${key}`)))),
    rows: (kind) => run(async (connection) => ok(await readRowsOfKind(connection, kind))),
    touchedCards: () =>
      run(async (connection) => {
        // In the `due` index, cards have ranks below 2, and writings with a conflict have rank 2. See `StoredRow.due`.
        const storedRows = await connection.getAllFromIndex('rows', 'due', IDBKeyRange.upperBound([2], true));
        return ok(storedRows.map(({ row }) => row as RowsByKind['card']));
      }),
    dueCounts: (from, to) => run(async (connection) => ok(await countDueCardsByDay(connection, from, to))),
    // Writings with a conflict have the key `[2]`.
    countWritingConflicts: () => run(async (connection) => ok(await connection.countFromIndex('rows', 'due', [2]))),
    cardHistories: async (cards) => {
      if (cards.length === 0) return ok(new Map());
      const { readCardHistories } = await import('./log/card-histories.ts');
      return run(async (connection) => ok(await readCardHistories(connection, cards)));
    },
    subjectEvents: async (subject) => {
      const { readSortedSubjectEvents } = await import('./log/card-histories.ts');
      return run(async (connection) => ok(await readSortedSubjectEvents(connection, subject)));
    },
    takeBack: async (addedIds) => {
      const { undoMerge } = await import('./merge/undo-merge.ts');
      const result = await run(async (connection) => ok(await undoMerge(connection, addedIds)));
      if (result.ok) notifier.announce(allSubjectKinds);
      return result;
    },
    events: () =>
      readLog(async (connection) => {
        const [{ sortEvents }, { readEventsAtAnyVersion }] = await Promise.all([
          import('#study/progress/log/event-order.ts'),
          import('./database/any-version.ts'),
        ]);
        return sortEvents(await readEventsAtAnyVersion(connection));
      }),
    summary: () =>
      readLog(async (connection) => {
        const head = await connection.get('meta', 'head');
        assert(head !== undefined, 'the log has no head');
        return { events: head.events, device: head.device };
      }),
    deleteEverything: async () => {
      const { deleteEverything } = await import('./database/delete-everything.ts');
      const result = await deleteEverything(options.name, run, options.newToken);
      if (result.ok) notifier.announce(allSubjectKinds);
      return result;
    },
    subscribe: notifier.subscribe,
    close: () => {
      notifier.close();
      close();
    },
  };
}

/** The kind in a row's key determines the row's type, but TypeScript can't infer that from a string. */
function unwrapRow<Kind extends SubjectKind>(
  _kind: Kind,
  storedRow: StoredRow | undefined,
): RowsByKind[Kind] | undefined {
  return storedRow?.row as RowsByKind[Kind] | undefined;
}

/** No forecast looks further ahead than a year and a month. */
const MAX_COUNTED_DAYS = 400;

/** Counts index entries instead of reading the rows, because there can be a very large number of rows. */
async function countDueCardsByDay(
  connection: Connection,
  from: StudyDay,
  to: StudyDay,
): Promise<ReadonlyMap<StudyDay, number>> {
  assert(to - from < MAX_COUNTED_DAYS, `at most ${MAX_COUNTED_DAYS} days are counted at once`);
  const { store } = connection.transaction('rows');
  const index = store.index('due');
  const days = Array.from({ length: Math.max(0, to - from + 1) }, (_, dayIndex) => from + dayIndex);
  /** Returns a count for each of `days`, or `[]` if they're all zero. For the ranks, see `StoredRow.due`. */
  const countByDay = async (rank: 0 | 1): Promise<readonly number[]> => {
    const total = await index.count(IDBKeyRange.bound([rank, from], [rank, to]));
    return total === 0 ? [] : Promise.all(days.map((day) => index.count([rank, day])));
  };
  const [sureAndWrongCounts, otherCounts] =
    days.length === 0 ? [[], []] : await Promise.all([countByDay(0), countByDay(1)]);
  const counts = days.map(
    (day, dayIndex) => [day, (sureAndWrongCounts[dayIndex] ?? 0) + (otherCounts[dayIndex] ?? 0)] as const,
  );
  return new Map(counts.filter(([, count]) => count > 0));
}
