/**
 * A browser may freeze a page that the learner leaves, so that Back can show it at once. In WebKit, a transaction of such
 * a page keeps its locks, and every other page of the app then waits for the database without end. Closing the
 * connection does not release them, so we abort the transactions, and repeat the work if the page comes back.
 */
import { type IDBPDatabase, unwrap, wrap } from 'idb';
import { abortTransaction } from './abort.ts';

const listeners = new Set<() => void>();
const watched = new WeakSet<IDBDatabase>();
/** Set from the moment at which the page is left until it comes back. */
let returning: Promise<unknown> | undefined;

function onPageHide({ persisted }: PageTransitionEvent): void {
  if (!persisted) return;
  const shown = new Promise((resolve) => addEventListener('pageshow', resolve, { once: true }));
  returning = shown.then(() => (returning = undefined));
  for (const listener of listeners) listener();
}

/** Calls `listener` just before the page is frozen, until the function that it returns is called. */
export function onFreeze(listener: () => void): () => void {
  // Node has no such events, and a browser adds the same function only once.
  globalThis.addEventListener?.('pagehide', onPageHide);
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Resolves when the page has come back, or at once if it was not left. */
export const waitForPageResume = (): Promise<unknown> => returning ?? Promise.resolve();

/** Runs `work`, which uses `database` and must be safe to repeat, so that a frozen page holds none of its locks. */
export async function withFreezeRetry<Schema, Value>(
  database: IDBPDatabase<Schema>,
  work: (database: IDBPDatabase<Schema>) => Promise<Value>,
): Promise<Value> {
  watchTransactions(unwrap(database as IDBPDatabase));
  for (;;) {
    if (returning) await returning;
    let wasFrozen = false;
    const stop = onFreeze(() => (wasFrozen = true));
    try {
      return await work(database);
    } catch (error) {
      if (!wasFrozen) throw error;
    } finally {
      stop();
    }
  }
}

/** IndexedDB does not list a connection's transactions, and idb's shortcuts hide theirs, so we note each as it begins. */
function watchTransactions(database: IDBDatabase): void {
  if (watched.has(database)) return;
  watched.add(database);
  database.transaction = (...given): IDBTransaction => {
    const transaction = IDBDatabase.prototype.transaction.apply(database, given);
    const stop = onFreeze(() => abortTransaction(transaction));
    wrap(transaction).done.then(stop, stop);
    return transaction;
  };
}
