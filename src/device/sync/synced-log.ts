import { ok } from '#base/result.ts';
import { createChangeNotifier } from '#device/storage/change-notifier.ts';
import { createSharedConnection } from '#device/storage/connection.ts';
import { findEvents } from '#device/storage/find-events.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#device/storage/indexeddb-store.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import type { SyncedLog } from './sync-types.ts';

/** Up to this many events are merged in one transaction, which usually does not have to read the log. */
const MOST_MERGED_AT_ONCE = 500;

/**
 * The log in IndexedDB, as sync sees it. Searching and merging in steps are not part of the store, so that pages do not
 * load their code.
 */
export function openSyncedLog(options: IndexedDbOptions): SyncedLog & { readonly close: () => void } {
  const store = createIndexedDbStore(options);
  const { run, close } = createSharedConnection(options.name, options, async () => {});
  const changes = createChangeNotifier(options.channel);
  const hasCards = async (): Promise<boolean> => {
    const first = await run(async (connection) =>
      ok(await connection.getKey('rows', IDBKeyRange.bound('card:', 'card;'))),
    );
    return first.ok && first.value !== undefined;
  };
  return {
    summary: store.summary,
    row: store.row,
    rows: store.rows,
    merge: async (events, onProgress) => {
      // Steps keep a review going, but write most rows several times, so a device without cards does without them.
      if (events.length <= MOST_MERGED_AT_ONCE || !(await hasCards())) return store.merge(events, onProgress);
      const { mergeInSteps } = await import('#device/storage/merge-in-steps.ts');
      const merged = await run((connection) => mergeInSteps(connection, events, { ...options, onProgress }));
      // The pages hear of it only now, because they would otherwise read their rows again after every step.
      changes.announce(allSubjectKinds);
      return merged;
    },
    find: (isWanted, enough) => run(async (connection) => ok(await findEvents(connection, isWanted, enough))),
    close: () => {
      store.close();
      close();
    },
  };
}
