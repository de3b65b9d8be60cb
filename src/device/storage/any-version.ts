/**
 * Reads a database that another version of the app has written, and never changes it. If the database is newer, because
 * the app was rolled back to an older version, the learner can still save a backup. If the database is older, the log
 * can be copied before the upgrade.
 */
import { openDB, type IDBPDatabase } from 'idb';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { Connection, ProgressSchema } from './schema.ts';
import { withFreezeRetry } from './frozen-page.ts';
import { unpackBatches } from './log-batches.ts';

/**
 * Runs `read` on the database, whatever version it has. Returns `undefined` if that fails, most likely because that
 * version stores the log in a way that this one does not know.
 */
export async function readAnyVersion<Value>(
  name: string,
  read: (connection: Connection) => Promise<Value>,
): Promise<Value | undefined> {
  const connection = await openDB<ProgressSchema>(name);
  try {
    return await withFreezeRetry(connection, read);
  } catch {
    return undefined;
  } finally {
    connection.close();
  }
}

/** Reads the log in the way that the database's version stores it. Schema 1 stored each event by itself. */
export async function readEventsAtAnyVersion(connection: Connection): Promise<readonly LogEvent[]> {
  if (connection.objectStoreNames.contains('log')) return unpackBatches(await connection.getAll('log'));
  const stored: readonly { readonly event: LogEvent }[] = await (connection as unknown as IDBPDatabase).getAll(
    'events',
  );
  return stored.map(({ event }) => event);
}
