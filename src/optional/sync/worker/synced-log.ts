import { ok } from '#base/result.ts';
import { createChangeNotifier } from '#device/storage/change-notifier.ts';
import { createSharedConnection } from '#device/storage/database/connection.ts';
import { findEvents } from '#device/storage/log/find-events.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#device/storage/indexeddb-store.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import type { SyncedLog } from './sync-types.ts';

/** Up to this many events are merged in one transaction, which usually doesn't have to read the log. */
const MAX_SINGLE_MERGE_EVENTS = 500;

/**
 * Opens sync's view of the log in IndexedDB. Searching and merging in steps aren't part of `ProgressStore`, so that
 * pages don't load their code.
 */
export function openSyncedLog(options: IndexedDbOptions): SyncedLog & { readonly close: () => void } {
  const store = createIndexedDbStore(options);
  const { run, close } = createSharedConnection(options.name, options, async () => {});
  const notifier = createChangeNotifier(options.channel);
  /** Returns true if there's any card row. `;` is the character after `:`, so the range covers every `card:` key. */
  const hasCards = async (): Promise<boolean> => {
    const firstCardKey = await run(async (connection) =>
      ok(await connection.getKey('rows', IDBKeyRange.bound('card:', 'card;'))),
    );
    return firstCardKey.ok && firstCardKey.value !== undefined;
  };
  return {
    summary: store.summary,
    row: store.row,
    rows: store.rows,
    merge: async (events, onProgress) => {
      // Merging in steps keeps a review responsive, but writes most rows several times, so it's skipped if the device
      // has no cards.
      if (events.length <= MAX_SINGLE_MERGE_EVENTS || !(await hasCards())) return store.merge(events, onProgress);
      const { mergeInSteps } = await import('#device/storage/merge/merge-in-steps.ts');
      const mergeResult = await run((connection) => mergeInSteps(connection, events, { ...options, onProgress }));
      // Only notify the pages at the end, or they'd reload their rows after every step.
      notifier.announce(allSubjectKinds);
      return mergeResult;
    },
    find: (isMatch, targetCount) => run(async (connection) => ok(await findEvents(connection, isMatch, targetCount))),
    close: () => {
      store.close();
      close();
    },
  };
}
