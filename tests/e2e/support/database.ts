/** Reads the IndexedDB database directly, without using the app's code. */
import type { Page } from '@playwright/test';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';

interface StoredRow {
  readonly subject: Subject;
  readonly row: RowsByKind[SubjectKind];
}

export interface DatabaseDump {
  readonly version: number;
  /** Sorted by ID, because the order in the database depends on how the events got there. */
  readonly events: readonly LogEvent[];
  readonly rows: readonly StoredRow[];
  readonly head: { readonly device: string; readonly events: number; readonly nextSeq: number };
}

export const dumpDatabase = (page: Page, name = 'quorum'): Promise<DatabaseDump> =>
  page.evaluate(dumpDatabaseInPage, name);

/** Counts the grades inside the page, because transferring the whole log would take longer than grading a card. */
export const countStoredGrades = (page: Page): Promise<number> =>
  page.evaluate(`(${dumpDatabaseInPage.toString()})().then(({ events }) =>
    events.filter(({ kind }) => kind === 'cardGraded').length)`);

/** Runs in the page, so it can't use anything else from this file. */
export async function dumpDatabaseInPage(name = 'quorum'): Promise<DatabaseDump> {
  const awaitRequest = <Value>(request: IDBRequest<Value>) =>
    new Promise<Value>((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  let database = await awaitRequest(indexedDB.open(name));
  // On a first visit, the app may not have created its stores yet, and it can't while this connection is open.
  while (database.objectStoreNames.length === 0) {
    database.close();
    database = await awaitRequest(indexedDB.open(name));
  }
  try {
    const transaction = database.transaction(['log', 'rows', 'meta']);
    const readAll = (store: string) => awaitRequest(transaction.objectStore(store).getAll());
    const [batches, rows, [head]] = await Promise.all([readAll('log'), readAll('rows'), readAll('meta')]);
    const compareIds = (a: LogEvent, b: LogEvent): number => (a.id < b.id ? -1 : 1);
    const sortedEvents: readonly LogEvent[] = batches.flatMap(({ events }) => events).sort(compareIds);
    return { version: database.version, events: sortedEvents, rows, head };
  } finally {
    database.close();
  }
}

/**
 * Holds a transaction open on the log, so that the app's writes wait as they would on a slow disk. Returns a function
 * that unblocks them.
 */
export async function blockLogWrites(page: Page): Promise<() => Promise<void>> {
  await dumpDatabase(page);
  const stateHandle = await page.evaluateHandle(async () => {
    const openRequest = indexedDB.open('quorum');
    await new Promise((resolve) => openRequest.addEventListener('success', resolve));
    const log = openRequest.result.transaction('log', 'readwrite').objectStore('log');
    const state = { isHeld: true };
    // A transaction stays open for as long as it has a pending request.
    const keepBusy = (): void =>
      state.isHeld ? log.count().addEventListener('success', keepBusy) : openRequest.result.close();
    keepBusy();
    return state;
  });
  return () => stateHandle.evaluate((state) => void (state.isHeld = false));
}

/** Returns the stored row for the subject `<kind>:<key>`. */
export async function readStoredRow<Kind extends SubjectKind>(
  page: Page,
  kind: Kind,
  key: string,
): Promise<RowsByKind[Kind] | undefined> {
  const { rows } = await dumpDatabase(page);
  return rows.find(({ subject }) => subject === `${kind}:${key}`)?.row as RowsByKind[Kind] | undefined;
}

/** Returns all the stored rows of one kind. They're selected inside the page, because a long log is slow to transfer. */
export async function readStoredRows<Kind extends SubjectKind>(
  page: Page,
  kind: Kind,
): Promise<readonly RowsByKind[Kind][]> {
  return page.evaluate(
    `(${dumpDatabaseInPage.toString()})().then(({ rows }) =>
      rows.filter(({ subject }) => subject.startsWith('${kind}:')).map(({ row }) => row))`,
  );
}

export function selectDumpRows<Kind extends SubjectKind>(
  { rows }: DatabaseDump,
  kind: Kind,
): readonly RowsByKind[Kind][] {
  return rows.filter(({ subject }) => subject.startsWith(`${kind}:`)).map(({ row }) => row as RowsByKind[Kind]);
}
