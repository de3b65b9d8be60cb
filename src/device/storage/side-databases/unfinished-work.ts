/**
 * Records that an import or restore is in progress, in a database that only exists for that long. `localStorage`
 * wouldn't work, because browsers flush it to disk seconds later, so the record would be lost if the browser were
 * killed in between.
 */
import { deleteDB, type IDBPDatabase, openDB } from 'idb';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';

export interface UnfinishedWork {
  readonly kind: 'import' | 'restore';
  /** The file that the learner chose. Empty for pasted rows, and for a copy that the app made. */
  readonly fileName: string;
  /** The images that come with the import or restore. */
  readonly imageIds: readonly string[];
}

const STORE_NAME = 'work';
const RECORD_KEY = 'latest';

async function withDatabase<Value>(
  databaseName: string,
  callback: (database: IDBPDatabase) => Promise<Value>,
): Promise<Value> {
  const database = await openDB(databaseName, 1, {
    upgrade: (newDatabase) => void newDatabase.createObjectStore(STORE_NAME),
  });
  try {
    return await withFreezeRetry(database, callback);
  } finally {
    database.close();
  }
}

export const saveUnfinishedWork = (databaseName: string, work: UnfinishedWork): Promise<unknown> =>
  withDatabase(databaseName, (database) => database.put(STORE_NAME, work, RECORD_KEY));

export const readUnfinishedWork = (databaseName: string): Promise<UnfinishedWork | undefined> =>
  withDatabase(databaseName, (database) => database.get(STORE_NAME, RECORD_KEY));

export async function clearUnfinishedWork(databaseName: string): Promise<void> {
  await deleteDB(databaseName);
}
