import { failed, type Result } from '#base/result.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';

/**
 * A store whose code is loaded when it is first used. Every call waits for the code, and a listener that subscribes
 * before the code has loaded still hears of every change. If the code cannot be loaded, the call returns an error, and
 * the next call tries again.
 */
export function createLazyProgressStore(load: () => Promise<ProgressStore>): ProgressStore {
  let loading: Promise<ProgressStore> | undefined;
  /** For each listener that subscribed before the store was loaded, a function that subscribes it to the store. */
  const waiting = new Set<(store: ProgressStore) => void>();
  const open = async () => {
    try {
      const store = await load();
      for (const attach of waiting) attach(store);
      return store;
    } catch (error) {
      loading = undefined;
      throw error;
    }
  };
  const loadOnce = () => (loading ??= open());
  const call = async <Value, ExpectedError>(
    run: (store: ProgressStore) => Promise<Result<Value, ExpectedError>>,
  ): Promise<Result<Value, ExpectedError | StorageError>> => {
    let opened;
    try {
      opened = await loadOnce();
    } catch (error) {
      return failed({ kind: 'unknown', message: String(error) });
    }
    return run(opened);
  };
  return {
    append: (...parameters) => call((store) => store.append(...parameters)),
    row: (kind, key) => call((store) => store.row(kind, key)),
    rows: (kind) => call((store) => store.rows(kind)),
    touchedCards: () => call((store) => store.touchedCards()),
    dueCounts: (from, to) => call((store) => store.dueCounts(from, to)),
    countOpenChoices: () => call((store) => store.countOpenChoices()),
    cardHistories: (cards) => call((store) => store.cardHistories(cards)),
    events: () => call((store) => store.events()),
    merge: (...parameters) => call((store) => store.merge(...parameters)),
    takeBack: (addedIds) => call((store) => store.takeBack(addedIds)),
    summary: () => call((store) => store.summary()),
    deleteEverything: () => call((store) => store.deleteEverything()),
    subscribe: (listener) => {
      let stop = () => {};
      const attach = (opened: ProgressStore) => {
        waiting.delete(attach);
        stop = opened.subscribe(listener);
      };
      waiting.add(attach);
      // If the store cannot be loaded now, the listener is subscribed when a later call loads it.
      loadOnce().then(
        (opened) => waiting.has(attach) && attach(opened),
        () => {},
      );
      return () => {
        waiting.delete(attach);
        stop();
      };
    },
    close: () =>
      void loading?.then(
        (opened) => opened.close(),
        () => {},
      ),
  };
}
