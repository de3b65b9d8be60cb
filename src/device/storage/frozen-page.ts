/**
 * When the learner navigates away, the browser may freeze the page in its back/forward cache. In WebKit, a frozen
 * page's transactions keep their locks, so every other page of the app waits for the database forever. Closing the
 * connection doesn't release the locks, so we abort the transactions, and retry the work if the page resumes.
 */
import { type IDBPDatabase, unwrap, wrap } from 'idb';
import { abortTransaction } from './abort.ts';

const freezeListeners = new Set<() => void>();
const watchedDatabases = new WeakSet<IDBDatabase>();
/** Only set while the page is frozen. Resolves when it resumes. */
let resumePromise: Promise<unknown> | undefined;

function onPageHide({ persisted: isEnteringCache }: PageTransitionEvent): void {
  // Only a page that goes into the back/forward cache is frozen. Any other page is unloaded.
  if (!isEnteringCache) return;
  const pageShown = new Promise((resolve) => addEventListener('pageshow', resolve, { once: true }));
  resumePromise = pageShown.then(() => (resumePromise = undefined));
  for (const listener of freezeListeners) listener();
}

/** Calls `listener` just before the page is frozen. Returns a function that unsubscribes. */
export function onFreeze(listener: () => void): () => void {
  // Node has no page events. In a browser, adding the same listener again has no effect.
  globalThis.addEventListener?.('pagehide', onPageHide);
  freezeListeners.add(listener);
  return () => void freezeListeners.delete(listener);
}

/** Resolves when the page resumes, or immediately if it isn't frozen. */
export const waitForPageResume = (): Promise<unknown> => resumePromise ?? Promise.resolve();

/**
 * Runs `work` on `database`. If the page freezes, its transactions are aborted to release their locks, and `work` is
 * retried when the page resumes. So `work` must be safe to repeat.
 */
export async function withFreezeRetry<Schema, Value>(
  database: IDBPDatabase<Schema>,
  work: (database: IDBPDatabase<Schema>) => Promise<Value>,
): Promise<Value> {
  watchTransactions(unwrap(database as IDBPDatabase));
  for (;;) {
    if (resumePromise) await resumePromise;
    let wasFrozen = false;
    const unsubscribe = onFreeze(() => (wasFrozen = true));
    try {
      return await work(database);
    } catch (error) {
      if (!wasFrozen) throw error;
    } finally {
      unsubscribe();
    }
  }
}

/**
 * Patches `database.transaction` so that every transaction is aborted on freeze. There's no other way to find them,
 * because IndexedDB doesn't list a connection's transactions, and idb's shortcut methods hide theirs.
 */
function watchTransactions(database: IDBDatabase): void {
  if (watchedDatabases.has(database)) return;
  watchedDatabases.add(database);
  database.transaction = (...args): IDBTransaction => {
    const transaction = IDBDatabase.prototype.transaction.apply(database, args);
    const unsubscribe = onFreeze(() => abortTransaction(transaction));
    wrap(transaction).done.then(unsubscribe, unsubscribe);
    return transaction;
  };
}
