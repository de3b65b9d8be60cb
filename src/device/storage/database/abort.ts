/** Aborts a transaction. Does nothing if it's already committing or has ended, for example after a failed request. */
export function abortTransaction(transaction: Pick<IDBTransaction, 'abort'>): void {
  try {
    transaction.abort();
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
  }
}
