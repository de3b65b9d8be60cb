/** Aborts a transaction, unless it is committing or has ended, for example because a request has failed. */
export function abortTransaction(transaction: Pick<IDBTransaction, 'abort'>): void {
  try {
    transaction.abort();
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
  }
}
