import { failed, type Result } from '#base/result.ts';
import { IMPORT_ERROR, nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';

/**
 * Wraps a store so that its code is loaded on first use. Every call waits for the code, and a listener that subscribes
 * before it has loaded is still notified of every change. If the code fails to load, the call returns an error and the
 * next call retries.
 */
export function createLazyProgressStore(load: () => Promise<ProgressStore>): ProgressStore {
  let storePromise: Promise<ProgressStore> | undefined;
  /** For each listener that subscribed before the store was loaded, a function that subscribes it to the store. */
  const pendingSubscriptions = new Set<(store: ProgressStore) => void>();
  const loadAndSubscribe = async () => {
    try {
      const store = await load();
      for (const attach of pendingSubscriptions) attach(store);
      return store;
    } catch (error) {
      storePromise = undefined;
      throw error;
    }
  };
  const loadOnce = () => (storePromise ??= loadAndSubscribe());
  const withStore = async <Value, ExpectedError>(
    run: (store: ProgressStore) => Promise<Result<Value, ExpectedError>>,
  ): Promise<Result<Value, ExpectedError | StorageError>> => {
    let store;
    try {
      store = await loadOnce();
    } catch (error) {
      return failed({ kind: 'unknown', message: String(error) });
    }
    // Some of the store's methods load more code.
    return (await run(store).catch(nullIfImportFailed)) ?? failed(IMPORT_ERROR);
  };
  return {
    append: (...parameters) => withStore((store) => store.append(...parameters)),
    row: (kind, key) => withStore((store) => store.row(kind, key)),
    rows: (kind) => withStore((store) => store.rows(kind)),
    touchedCards: () => withStore((store) => store.touchedCards()),
    dueCounts: (from, to) => withStore((store) => store.dueCounts(from, to)),
    countWritingConflicts: () => withStore((store) => store.countWritingConflicts()),
    subjectEvents: (subject) => withStore((store) => store.subjectEvents(subject)),
    cardHistories: (cards) => withStore((store) => store.cardHistories(cards)),
    events: () => withStore((store) => store.events()),
    merge: (...parameters) => withStore((store) => store.merge(...parameters)),
    takeBack: (addedIds) => withStore((store) => store.takeBack(addedIds)),
    summary: () => withStore((store) => store.summary()),
    deleteEverything: () => withStore((store) => store.deleteEverything()),
    subscribe: (listener) => {
      let unsubscribe = () => {};
      const attach = (store: ProgressStore) => {
        pendingSubscriptions.delete(attach);
        unsubscribe = store.subscribe(listener);
      };
      pendingSubscriptions.add(attach);
      // If the store fails to load now, the listener is subscribed when a later call loads it.
      loadOnce().then(
        (store) => pendingSubscriptions.has(attach) && attach(store),
        () => {},
      );
      return () => {
        pendingSubscriptions.delete(attach);
        unsubscribe();
      };
    },
    close: () =>
      void storePromise?.then(
        (store) => store.close(),
        () => {},
      ),
  };
}
