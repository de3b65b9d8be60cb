import { createLogHead } from './database.ts';
import type { Connection } from './schema.ts';
import { inWriteTransaction } from './transaction.ts';

/** Deletes all events and rows, and starts a new log with a new device ID. */
export function deleteEverything(connection: Connection, newToken: () => string): Promise<void> {
  return inWriteTransaction(connection, async (transaction) => {
    await transaction.objectStore('log').clear();
    await transaction.objectStore('rows').clear();
    await transaction.objectStore('meta').put(createLogHead(newToken), 'head');
  });
}
