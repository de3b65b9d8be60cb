/**
 * When the learner navigates away, the browser may freeze the page in its back/forward cache. In WebKit, a frozen
 * page's transactions keep their locks, so every other page of the app waits for the database forever. Closing the
 * connection doesn't release the locks, so we abort the transactions, and retry the work if the page resumes.
 */
import { type IDBPDatabase, unwrap, wrap } from 'idb';
import { isFrozen, onFreeze, waitForPageResume } from '#device/page-freeze/freeze-events.ts';
import { abortTransaction } from './abort.ts';

const watchedDatabases = new WeakSet<IDBDatabase>();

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
    if (isFrozen()) await waitForPageResume();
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
