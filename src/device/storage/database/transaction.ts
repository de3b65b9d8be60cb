import { unwrap, type IDBPTransaction } from 'idb';
import { abortTransaction } from './abort.ts';
import { throwIfInterrupted } from '#device/page-freeze/interruptible.ts';
import type { Connection, ProgressSchema } from './schema.ts';

type Stores = ['log', 'rows', 'meta'];
export type Transaction = IDBPTransaction<ProgressSchema, Stores, 'readonly' | 'readwrite'>;
export type WriteTransaction = IDBPTransaction<ProgressSchema, Stores, 'readwrite'>;

/** Returns the native object store. Unlike idb's wrapper, it doesn't create a promise for each request. */
export const getNativeStore = (transaction: WriteTransaction, name: 'log' | 'rows'): IDBObjectStore =>
  unwrap(transaction).objectStore(name);

/**
 * Runs `work` in one transaction over all stores, and resolves once everything is on disk. If anything throws, nothing
 * is written. `work` may only await the transaction's own requests, because the transaction auto-commits as soon as
 * none are pending.
 */
export async function inWriteTransaction<Value>(
  connection: Connection,
  work: (transaction: WriteTransaction) => Promise<Value>,
): Promise<Value> {
  throwIfInterrupted();
  const stores: Stores = ['log', 'rows', 'meta'];
  const transaction = connection.transaction(stores, 'readwrite', { durability: 'strict' });
  const [result, completion] = await Promise.allSettled([runOrAbort(transaction, work), transaction.done]);
  // If the whole transaction failed, its requests only report an abort, so throw the transaction's error, which has the
  // real cause.
  if (transaction.error !== null && (result.status === 'fulfilled' || result.reason instanceof DOMException)) {
    throw transaction.error;
  }
  if (result.status === 'rejected') throw result.reason;
  if (completion.status === 'rejected') throw completion.reason;
  return result.value;
}

/**
 * Makes a request for each value, all at once. A synchronous throw becomes a rejected promise too, so no failure goes
 * unhandled.
 */
export async function requestEach<Value>(
  values: Iterable<Value>,
  makeRequest: (value: Value) => Promise<unknown>,
): Promise<void> {
  await Promise.all(Array.from(values, async (value) => makeRequest(value)));
}

const WRITES_PER_PROGRESS_REPORT = 500;

/**
 * Like `requestEach`, but for thousands of writes, where a promise for each would take longer than the writes
 * themselves. It doesn't wait for the requests, because a transaction processes them in order, and fails as a whole if
 * any of them fails. `onWritten` is called periodically with the number of values written so far.
 */
export function writeMany<Value>(
  values: readonly Value[],
  makeRequest: (value: Value) => IDBRequest,
  onWritten: (writtenCount: number) => void = () => {},
): void {
  for (const [index, value] of values.entries()) {
    const pendingRequest = makeRequest(value);
    const writtenCount = index + 1;
    if (writtenCount % WRITES_PER_PROGRESS_REPORT === 0) {
      pendingRequest.addEventListener('success', () => onWritten(writtenCount));
    }
  }
}

async function runOrAbort<Value>(
  transaction: WriteTransaction,
  work: (transaction: WriteTransaction) => Promise<Value>,
): Promise<Value> {
  try {
    return await work(transaction);
  } catch (error) {
    abortTransaction(transaction);
    throw error;
  }
}
