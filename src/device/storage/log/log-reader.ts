/** Lets a worker read the log without the code that writes, upgrades or rebuilds it. */
import { openDB } from 'idb';
import { failed, ok } from '#base/result.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { toStorageError } from '#device/storage/errors.ts';
import { unpackBatches } from './log-batches.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { readRowsOfKind } from '#device/storage/rows/rows-of-kind.ts';
import type { Connection, ProgressSchema } from '#device/storage/database/schema.ts';

export type LogReader = Pick<ProgressStore, 'rows' | 'events'>;

/**
 * The page must already have read from its own store, which ensures that the database is upgraded and its rows are
 * built.
 */
export function createLogReader(databaseName: string): LogReader {
  const withConnection = async <Value>(work: (connection: Connection) => Promise<Value>) => {
    try {
      const connection = await openDB<ProgressSchema>(databaseName);
      return ok(await work(connection).finally(() => connection.close()));
    } catch (error) {
      return failed(toStorageError(error));
    }
  };
  return {
    rows: (kind) => withConnection((connection) => readRowsOfKind(connection, kind)),
    events: () => withConnection(async (connection) => sortEvents(unpackBatches(await connection.getAll('log')))),
  };
}
