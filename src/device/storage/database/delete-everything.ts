import { ok, type Result } from '#base/result.ts';
import { isInterrupted } from '#device/page-freeze/interruptible.ts';
import { readAnyVersion } from './any-version.ts';
import type { SharedConnection } from './connection.ts';
import { createLogHead } from './database.ts';
import { deleteDatabase } from './delete-database.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Connection } from './schema.ts';
import { inWriteTransaction } from './transaction.ts';

/** Browsers report a full disk in all of these ways. */
const WRITE_ERRORS: ReadonlySet<StorageError['kind']> = new Set(['quota', 'update-needs-space', 'lost', 'unknown']);

/**
 * Deletes all events and rows, and starts a new log with a new device ID. A transaction is the first choice, because
 * deleting the database has to wait for every other tab, even a suspended one.
 */
export async function deleteEverything(
  name: string,
  run: SharedConnection['run'],
  newToken: () => string,
): Promise<Result<void, StorageError>> {
  const result = await run(async (connection) => ok(await replaceLog(connection, newToken)));
  if (result.ok || !WRITE_ERRORS.has(result.error.kind)) return result;
  const oldHead = await readAnyVersion(name, (connection) => connection.get('meta', 'head')).catch(() => undefined);
  if (isInterrupted()) return result;
  const deletion = await deleteDatabase(name);
  // If there's still no space for a new log, a later write creates it.
  if (deletion.ok) await run(async (connection) => ok(await replaceLog(connection, newToken, oldHead?.device)));
  return deletion;
}

function replaceLog(connection: Connection, newToken: () => string, oldDevice?: string): Promise<void> {
  return inWriteTransaction(connection, async (transaction) => {
    const meta = transaction.objectStore('meta');
    const deletedLog = oldDevice ?? (await meta.get('head'))?.device;
    await transaction.objectStore('log').clear();
    await transaction.objectStore('rows').clear();
    await meta.put({ ...createLogHead(newToken), deletedLog }, 'head');
  });
}
