/**
 * Reads a database that another version of the app wrote, without changing it. If the database is newer, because the
 * app was rolled back, the learner can still save a backup. If it's older, the log can be copied before the upgrade,
 * or saved although there's no space for the upgrade.
 */
import { openDB, type IDBPDatabase } from 'idb';
import type { LogEvent } from '#study/progress/log/event.ts';
import type { Connection, ProgressSchema } from './schema.ts';
import { withFreezeRetry } from './frozen-page.ts';
import { unpackBatches } from '#device/storage/log/log-batches.ts';

/**
 * Runs `read` on the database, whatever its version. Returns `undefined` if `read` fails, which most likely means that
 * the log is stored in a layout that this version doesn't support. Rejects if the database can't be opened.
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

/** Reads the log from either layout. Schema 1 stored events individually, instead of in batches. */
export async function readEventsAtAnyVersion(connection: Connection): Promise<readonly LogEvent[]> {
  if (connection.objectStoreNames.contains('log')) return unpackBatches(await connection.getAll('log'));
  const records: readonly { readonly event: LogEvent }[] = await (connection as unknown as IDBPDatabase).getAll(
    'events',
  );
  return records.map(({ event }) => event);
}
