/** Lets a worker read the log without the code that writes, upgrades or rebuilds it. */
import { openDB } from 'idb';
import { failed, ok } from '#base/result.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { toStorageError } from './errors.ts';
import { unpackBatches } from './log-batches.ts';
import type { ProgressStore } from './progress-store.ts';
import { readRowsOfKind } from './rows-of-kind.ts';
import type { Connection, ProgressSchema } from './schema.ts';

export type LogReader = Pick<ProgressStore, 'rows' | 'events'>;

/** The page must have read from its own store before, so that the database is of this version and has its rows. */
export function createLogReader(database: string): LogReader {
  const read = async <Value>(use: (connection: Connection) => Promise<Value>) => {
    try {
      const connection = await openDB<ProgressSchema>(database);
      return ok(await use(connection).finally(() => connection.close()));
    } catch (error) {
      return failed(toStorageError(error));
    }
  };
  return {
    rows: (kind) => read((connection) => readRowsOfKind(connection, kind)),
    events: () => read(async (connection) => sortEvents(unpackBatches(await connection.getAll('log')))),
  };
}
