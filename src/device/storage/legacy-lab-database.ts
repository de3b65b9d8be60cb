/** Older apps kept the lab's set-ups in a database of their own. They are in the log now, so this only empties it. */
import { deleteDB, openDB } from 'idb';
import { withFreezeRetry } from './frozen-page.ts';

interface SavedSetUp {
  readonly name: string;
  /** The part of the lab's address after the `#`. */
  readonly link: string;
}

export async function readLegacyLabConfigs(database: string): Promise<readonly SavedSetUp[]> {
  // Opening a database creates it, so we look first wherever the browser lets us.
  const existing = await indexedDB.databases?.();
  if (existing?.every(({ name }) => name !== database)) return [];
  const connection = await openDB(database, 1, {
    upgrade: (created) => void created.createObjectStore('setUps', { keyPath: 'name' }),
  });
  try {
    return (await withFreezeRetry(connection, () => connection.getAll('setUps'))) as SavedSetUp[];
  } finally {
    connection.close();
  }
}

export const deleteLegacyLabDatabase = (database: string): Promise<void> => deleteDB(database);
