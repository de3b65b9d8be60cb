/**
 * Holds a copy of a log that several courses shared, until each of them has been opened and has taken its own copy.
 * The database only exists on a device that had such a log.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { LogEvent } from '#study/progress/log/event.ts';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';

export interface SharedLog {
  /** The ID of the course that was opened first, which keeps the original. */
  readonly adoptedBy: string;
  /** The content IDs in the log that no course has recognised yet. */
  readonly unclaimedIds: readonly string[];
  /** Empty once there are no unclaimed IDs. A course that deletes everything removes its part. */
  readonly events: readonly LogEvent[];
}

interface SharedLogSchema extends DBSchema {
  shared: { key: 'log'; value: SharedLog };
}

export async function readSharedLog(databaseName: string): Promise<SharedLog | undefined> {
  if (globalThis.indexedDB === undefined) return undefined;
  // Opening a database creates it, so check whether it exists first, if the browser supports that.
  const existingDatabases = await indexedDB.databases?.();
  if (existingDatabases?.every(({ name }) => name !== databaseName)) return undefined;
  return withDatabase(databaseName, (database) => database.get('shared', 'log'));
}

export async function saveSharedLog(databaseName: string, log: SharedLog): Promise<void> {
  await withDatabase(databaseName, (database) => database.put('shared', log, 'log'));
}

async function withDatabase<Value>(
  databaseName: string,
  work: (database: IDBPDatabase<SharedLogSchema>) => Promise<Value>,
): Promise<Value> {
  const database = await openDB<SharedLogSchema>(databaseName, 1, {
    upgrade: (newDatabase) => void newDatabase.createObjectStore('shared'),
  });
  try {
    return await withFreezeRetry(database, work);
  } finally {
    database.close();
  }
}
