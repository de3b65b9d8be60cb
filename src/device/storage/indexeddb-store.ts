/**
 * Keeps the learner's progress in IndexedDB. Only the code for reading is here. Everything that changes the log is
 * loaded when it is first needed, so that a page that only shows progress stays small.
 */
import { assert } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { createChangeNotifier, type ChangeChannel } from './change-notifier.ts';
import { createSharedConnection } from './connection.ts';
import type { DatabaseDependencies } from './database.ts';
import type { Connection, StoredRow } from './schema.ts';
import { unpackBatches } from './log-batches.ts';
import type { ProgressStore, StoreSummary } from './progress-store.ts';
import type { ReplayInWorker } from './rebuild.ts';
import { readRowsOfKind } from './rows-of-kind.ts';
import { allSubjectKinds } from './subject-kinds.ts';

export interface IndexedDbOptions extends DatabaseDependencies {
  /** The database's name. */
  readonly name: string;
  /** Tells the other tabs about changes. Without it, they notice a change the next time they read. */
  readonly channel?: ChangeChannel;
  /** Replays a log in a worker. Without this function, the log is replayed on the main thread, in slices. */
  readonly replayInWorker?: ReplayInWorker;
  /** Appends in a worker, which tells the tabs about it through `channel`. Resolves with `null` if it cannot. */
  readonly appendInWorker?: (
    ...parameters: Required<Parameters<ProgressStore['append']>>
  ) => Promise<Awaited<ReturnType<ProgressStore['append']>> | null>;
  /** Called during a rebuild with the fraction that is done, 0 to 1. Everything else waits for the rebuild. */
  readonly onRebuild?: (fraction: number) => void;
  /**
   * Called each time the database is opened, with a summary of its log. If the browser has emptied the database, it now
   * holds a new log with another device id.
   */
  readonly onOpened?: (log: StoreSummary) => void;
}

/** An import of so many events has about 1,000 cards. A larger one would hold up the page. */
const MOST_EVENTS_ON_PAGE = 4;

/** The database is only opened at the first call. */
export function createIndexedDbStore(options: IndexedDbOptions): ProgressStore {
  const changes = createChangeNotifier(options.channel);
  let knownDevice: string | undefined;
  const { run, close } = createSharedConnection(options.name, options, async (connection) => {
    const head = await connection.get('meta', 'head');
    if (head) options.onOpened?.(head);
    // If the device id is new, the browser emptied the storage while the app was open, so everything on screen is out
    // of date.
    if (knownDevice !== undefined && knownDevice !== head?.device) changes.announce(allSubjectKinds);
    knownDevice = head?.device;
    if (head?.projection === projectionVersion) return;
    const { rebuildProjections } = await import('./rebuild.ts');
    await rebuildProjections(connection, options);
  });

  /** Reads the log. That does not need the rows, so it also works if a newer version has upgraded the database. */
  const readLog = async <Value>(read: (connection: Connection) => Promise<Value>) => {
    const result = await run(async (connection) => ok(await read(connection)));
    if (result.ok || result.error.kind !== 'newer') return result;
    const { readAnyVersion } = await import('./any-version.ts');
    const value = await readAnyVersion(options.name, read);
    return value === undefined ? result : ok(value);
  };

  return {
    append: async (bodies, time, token = options.newToken(), onProgress) => {
      const isLarge = onProgress && options.channel && bodies.length > MOST_EVENTS_ON_PAGE;
      const written = isLarge && (await options.appendInWorker?.(bodies, time, token, onProgress));
      if (written) return written;
      const { appendEvents } = await import('./append-events.ts');
      const appended = await run((connection) => appendEvents(connection, bodies, time, token, onProgress));
      if (!appended.ok) return appended;
      changes.announce(appended.value.kinds);
      return ok(appended.value.events);
    },
    merge: async (events, onProgress) => {
      const { mergeEvents } = await import('./merge-events.ts');
      const merged = await run((connection) =>
        mergeEvents(connection, events, { newToken: options.newToken, onProgress }),
      );
      if (!merged.ok) return merged;
      changes.announce(merged.value.kinds);
      return ok(merged.value.report);
    },
    row: (kind, key) => run(async (connection) => ok(rowIn(kind, await connection.get('rows', `${kind}:${key}`)))),
    rows: (kind) => run(async (connection) => ok(await readRowsOfKind(connection, kind))),
    touchedCards: () =>
      run(async (connection) => {
        const stored = await connection.getAllFromIndex('rows', 'due', IDBKeyRange.upperBound([2], true));
        return ok(stored.map(({ row }) => row as RowsByKind['card']));
      }),
    dueCounts: (from, to) => run(async (connection) => ok(await dueCounts(connection, from, to))),
    countOpenChoices: () => run(async (connection) => ok(await connection.countFromIndex('rows', 'due', [2]))),
    cardHistories: async (cards) => {
      if (cards.length === 0) return ok(new Map());
      const { readCardHistories } = await import('./card-histories.ts');
      return run(async (connection) => ok(await readCardHistories(connection, cards)));
    },
    takeBack: async (addedIds) => {
      const { undoMerge } = await import('./undo-merge.ts');
      const taken = await run(async (connection) => ok(await undoMerge(connection, addedIds)));
      if (taken.ok) changes.announce(allSubjectKinds);
      return taken;
    },
    events: () =>
      readLog(async (connection) => {
        const [{ sortEvents }, batches] = await Promise.all([
          import('#study/progress/log/event-order.ts'),
          connection.getAll('log'),
        ]);
        return sortEvents(unpackBatches(batches));
      }),
    summary: () =>
      readLog(async (connection) => {
        const head = await connection.get('meta', 'head');
        assert(head !== undefined, 'the log has no head');
        return { events: head.events, device: head.device };
      }),
    deleteEverything: async () => {
      const { deleteEverything } = await import('./delete-everything.ts');
      const deleted = await run(async (connection) => ok(await deleteEverything(connection, options.newToken)));
      if (deleted.ok) changes.announce(allSubjectKinds);
      return deleted;
    },
    subscribe: changes.subscribe,
    close: () => {
      changes.close();
      close();
    },
  };
}

/** The kind in a row's key decides the type of the row, but TypeScript cannot infer that from a string. */
function rowIn<Kind extends SubjectKind>(_kind: Kind, stored: StoredRow | undefined): RowsByKind[Kind] | undefined {
  return stored?.row as RowsByKind[Kind] | undefined;
}

/** `dueCounts` counts at most this many days at once. No forecast looks further ahead than a year and a month. */
const MOST_COUNTED_DAYS = 400;

/** Counts the entries of the index instead of reading the rows, because there may be very many rows. */
async function dueCounts(connection: Connection, from: StudyDay, to: StudyDay): Promise<ReadonlyMap<StudyDay, number>> {
  assert(to - from < MOST_COUNTED_DAYS, `at most ${MOST_COUNTED_DAYS} days are counted at once`);
  const { store } = connection.transaction('rows');
  const index = store.index('due');
  const days = Array.from({ length: Math.max(0, to - from + 1) }, (_, ahead) => from + ahead);
  const countOf = async (rank: 0 | 1): Promise<readonly number[]> => {
    const all = await index.count(IDBKeyRange.bound([rank, from], [rank, to]));
    return all === 0 ? [] : Promise.all(days.map((day) => index.count([rank, day])));
  };
  const [first, others] = days.length === 0 ? [[], []] : await Promise.all([countOf(0), countOf(1)]);
  const counts = days.map((day, ahead) => [day, (first[ahead] ?? 0) + (others[ahead] ?? 0)] as const);
  return new Map(counts.filter(([, count]) => count > 0));
}
