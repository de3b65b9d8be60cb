/**
 * A device can have lab configurations in a separate database. They belong in the log, so that database is only read
 * and deleted.
 */
import { openDB } from 'idb';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';

interface LegacyLabConfig {
  readonly name: string;
  /** The part of the lab's URL after the `#`. */
  readonly link: string;
}

export async function readLegacyLabConfigs(databaseName: string): Promise<readonly LegacyLabConfig[]> {
  // Opening a database creates it, so check whether it exists first, if the browser supports that.
  const existingDatabases = await indexedDB.databases?.();
  if (existingDatabases?.every(({ name }) => name !== databaseName)) return [];
  const connection = await openDB(databaseName, 1, {
    upgrade: (newDatabase) => void newDatabase.createObjectStore('setUps', { keyPath: 'name' }),
  });
  try {
    return (await withFreezeRetry(connection, () => connection.getAll('setUps'))) as LegacyLabConfig[];
  } finally {
    connection.close();
  }
}
