import { ok } from '#base/result.ts';
import { createSharedConnection } from '#device/storage/database/connection.ts';
import { findEvents } from '#device/storage/log/find-events.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#device/storage/indexeddb-store.ts';
import type { SyncedLog } from './sync-types.ts';

/** Opens sync's view of the log in IndexedDB. Searching isn't part of `ProgressStore`, so that pages don't load its code. */
export function openSyncedLog(options: IndexedDbOptions): SyncedLog & { readonly close: () => void } {
  const store = createIndexedDbStore(options);
  const { run, close } = createSharedConnection(options.name, options, async () => {});
  return {
    summary: store.summary,
    row: store.row,
    rows: store.rows,
    merge: store.merge,
    find: (isMatch, targetCount) => run(async (connection) => ok(await findEvents(connection, isMatch, targetCount))),
    close: () => {
      store.close();
      close();
    },
  };
}
