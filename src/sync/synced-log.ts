import { ok } from '#base/result.ts';
import { shareConnection } from '#storage/connection.ts';
import { findEvents } from '#storage/find-events.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#storage/indexeddb-store.ts';
import type { SyncedLog } from './sync-parts.ts';

/** The log in IndexedDB, as sync sees it. Searching is not part of the store, so that pages do not load its code. */
export function openSyncedLog(options: IndexedDbOptions): SyncedLog & { readonly close: () => void } {
  const store = createIndexedDbStore(options);
  const reader = shareConnection(options.name, options, async () => {});
  return {
    summary: store.summary,
    merge: store.merge,
    find: (isWanted, enough) => reader.run(async (connection) => ok(await findEvents(connection, isWanted, enough))),
    close: () => {
      store.close();
      reader.close();
    },
  };
}
