/**
 * Notes an import or a restore while it runs, in a database that exists only for that long. `localStorage` would not do,
 * because a browser writes it to the disk seconds later, and a kill in between would lose the note.
 */
import { deleteDB, type IDBPDatabase, openDB } from 'idb';
import { withFreezeRetry } from './frozen-page.ts';

export interface UnfinishedWork {
  readonly kind: 'import' | 'restore';
  /** The file that the learner has chosen. It is empty for pasted rows and for a copy that the app has made. */
  readonly fileName: string;
  /** The pictures that come with it. */
  readonly imageIds: readonly string[];
}

const STORE = 'work';
const KEY = 'latest';

async function inDatabase<Value>(name: string, use: (database: IDBPDatabase) => Promise<Value>): Promise<Value> {
  const database = await openDB(name, 1, { upgrade: (created) => void created.createObjectStore(STORE) });
  try {
    return await withFreezeRetry(database, use);
  } finally {
    database.close();
  }
}

export const saveUnfinishedWork = (name: string, work: UnfinishedWork): Promise<unknown> =>
  inDatabase(name, (database) => database.put(STORE, work, KEY));

export const readUnfinishedWork = (name: string): Promise<UnfinishedWork | undefined> =>
  inDatabase(name, (database) => database.get(STORE, KEY));

export async function clearUnfinishedWork(name: string): Promise<void> {
  await deleteDB(name);
}
