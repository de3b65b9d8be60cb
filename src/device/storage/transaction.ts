import { unwrap, type IDBPTransaction } from 'idb';
import { abortTransaction } from './abort.ts';
import { throwIfInterrupted } from './interruptible.ts';
import type { Connection, ProgressSchema } from './schema.ts';

type Stores = ['log', 'rows', 'meta'];
export type Transaction = IDBPTransaction<ProgressSchema, Stores, 'readonly' | 'readwrite'>;
export type WriteTransaction = IDBPTransaction<ProgressSchema, Stores, 'readwrite'>;

/** The browser's own object store. Unlike idb's, it does not create a promise for each request. */
export const getNativeStore = (transaction: WriteTransaction, name: 'log' | 'rows'): IDBObjectStore =>
  unwrap(transaction).objectStore(name);

/**
 * Runs `work` in one transaction over all stores, and resolves once everything is on disk. If anything inside throws,
 * nothing is written. `work` may await only the transaction's own requests, because the transaction ends as soon as
 * none is pending.
 */
export async function inWriteTransaction<Value>(
  connection: Connection,
  work: (transaction: WriteTransaction) => Promise<Value>,
): Promise<Value> {
  throwIfInterrupted();
  const stores: Stores = ['log', 'rows', 'meta'];
  const transaction = connection.transaction(stores, 'readwrite', { durability: 'strict' });
  const [result, completion] = await Promise.allSettled([abortingOnError(transaction, work), transaction.done]);
  // If the whole transaction failed, its requests only report that it was aborted, so throw the transaction's own
  // error, which gives the reason.
  if (transaction.error !== null && (result.status === 'fulfilled' || result.reason instanceof DOMException)) {
    throw transaction.error;
  }
  if (result.status === 'rejected') throw result.reason;
  if (completion.status === 'rejected') throw completion.reason;
  return result.value;
}

/**
 * Makes a request for each value, all at once. If a request throws, that becomes a rejected promise too, so no failure
 * goes unhandled.
 */
export async function requestEach<Value>(
  values: Iterable<Value>,
  request: (value: Value) => Promise<unknown>,
): Promise<void> {
  await Promise.all(Array.from(values, async (value) => request(value)));
}

/** `writeMany` reports its progress each time it has written this many values. */
const VALUES_PER_REPORT = 500;

/**
 * Like `requestEach`, but for thousands of writes, where a promise for each would take longer than the writing itself.
 * It does not wait for the requests: a transaction answers them in order, and if one fails, the whole transaction
 * fails. `onWritten` is called now and then with the number of values written so far.
 */
export function writeMany<Value>(
  values: readonly Value[],
  request: (value: Value) => IDBRequest,
  onWritten: (written: number) => void = () => {},
): void {
  for (const [index, value] of values.entries()) {
    const made = request(value);
    const written = index + 1;
    if (written % VALUES_PER_REPORT === 0) made.addEventListener('success', () => onWritten(written));
  }
}

async function abortingOnError<Value>(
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
