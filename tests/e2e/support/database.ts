/** Reads the database directly, without the code of the app. */
import type { Page } from '@playwright/test';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';

interface StoredRow {
  readonly subject: Subject;
  readonly row: RowsByKind[SubjectKind];
}

export interface DatabaseDump {
  readonly version: number;
  /** Sorted by id, because the order in the database depends on how the events got there. */
  readonly events: readonly LogEvent[];
  readonly rows: readonly StoredRow[];
  readonly head: { readonly device: string; readonly events: number; readonly nextSeq: number };
}

/** Reads the whole database. */
export const dumpDatabase = (page: Page): Promise<DatabaseDump> => page.evaluate(dumpDatabaseInPage);

/** Counts in the page, because sending the whole log would take longer than a grade. */
export const countStoredGrades = (page: Page): Promise<number> =>
  page.evaluate(`(${dumpDatabaseInPage.toString()})().then(({ events }) =>
    events.filter(({ kind }) => kind === 'cardGraded').length)`);

/** Runs in the page, so it cannot use anything from this file. */
export async function dumpDatabaseInPage(): Promise<DatabaseDump> {
  const done = <Value>(request: IDBRequest<Value>) =>
    new Promise<Value>((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  let database = await done(indexedDB.open('quorum'));
  // On a first visit, the app may not have created its stores yet, and cannot do so while this connection is open.
  while (database.objectStoreNames.length === 0) {
    database.close();
    database = await done(indexedDB.open('quorum'));
  }
  try {
    const transaction = database.transaction(['log', 'rows', 'meta']);
    const all = (store: string) => done(transaction.objectStore(store).getAll());
    const [log, rows, [head]] = await Promise.all([all('log'), all('rows'), all('meta')]);
    const byId = (one: LogEvent, other: LogEvent): number => (one.id < other.id ? -1 : 1);
    const events: readonly LogEvent[] = log.flatMap(({ events }) => events).sort(byId);
    return { version: database.version, events, rows, head };
  } finally {
    database.close();
  }
}

/** Keeps the log busy, as a slow disk would, so that the app's writes wait. The function that it returns ends that. */
export async function blockLogWrites(page: Page): Promise<() => Promise<void>> {
  await dumpDatabase(page);
  const hold = await page.evaluateHandle(async () => {
    const opening = indexedDB.open('quorum');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const log = opening.result.transaction('log', 'readwrite').objectStore('log');
    const state = { isHeld: true };
    const keepBusy = (): void =>
      state.isHeld ? log.count().addEventListener('success', keepBusy) : opening.result.close();
    keepBusy();
    return state;
  });
  return () => hold.evaluate((state) => void (state.isHeld = false));
}

/** The stored row of one subject. */
export async function readStoredRow<Kind extends SubjectKind>(
  page: Page,
  kind: Kind,
  key: string,
): Promise<RowsByKind[Kind] | undefined> {
  const { rows } = await dumpDatabase(page);
  return rows.find(({ subject }) => subject === `${kind}:${key}`)?.row as RowsByKind[Kind] | undefined;
}

/** All stored rows of one kind. */
export async function readStoredRows<Kind extends SubjectKind>(
  page: Page,
  kind: Kind,
): Promise<readonly RowsByKind[Kind][]> {
  return selectDumpRows(await dumpDatabase(page), kind);
}

export function selectDumpRows<Kind extends SubjectKind>(
  { rows }: DatabaseDump,
  kind: Kind,
): readonly RowsByKind[Kind][] {
  return rows.filter(({ subject }) => subject.startsWith(`${kind}:`)).map(({ row }) => row as RowsByKind[Kind]);
}
