import { failed, type Result } from '#base/result.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import type { PendingEvent } from './pending-event.ts';
import { moveEntryToLog, moveJournalToLog } from './journal-to-log.ts';
import { IMPORT_ERROR, nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';

/** A read or write of the log. */
type LogOperation = () => Promise<Result<unknown, StorageError>>;

/**
 * Runs reads and writes of the log one at a time, so that each sees the previous one's writes. If one fails, it stays
 * at the front of the queue, and the next `flush`, `add` or `write` retries it.
 *
 * Queued answers are also in the journal, a write-ahead buffer in `localStorage`, so they survive closing the screen or
 * the page. Whenever the queue stops, `onError` is called with the error, or with `null` if there was none.
 */
export function createWriteQueue(
  services: Pick<Services, 'journal' | 'progress' | 'content' | 'clock'>,
  onError: (error: StorageError | null) => void,
) {
  const { journal, clock } = services;
  const pendingOperations: LogOperation[] = [];
  let currentRun: Promise<void> | null = null;
  /** Whether earlier pages left unwritten answers in the journal. These are written first. */
  let hasLeftovers = journal.entries().length > 0;

  const writeLeftovers = async (): Promise<StorageError | null> => {
    const error = hasLeftovers ? await moveJournalToLog(services) : null;
    hasLeftovers = error !== null;
    return error;
  };

  /**
   * Runs an operation, retrying if its code couldn't be downloaded, as happens when leaving the page cancels the
   * download. The browser reports that either before the page is frozen or after it's restored, so we retry both
   * immediately and on `pageshow`.
   */
  const attemptOperation = async (operation: LogOperation): ReturnType<LogOperation> => {
    const result = (await runIfDownloaded(operation)) ?? (await runIfDownloaded(operation));
    if (result) return result;
    addEventListener('pageshow', () => void flush(), { once: true });
    return failed(IMPORT_ERROR);
  };

  const drainQueue = async (): Promise<void> => {
    let error: StorageError | null = null;
    try {
      // Carry on even if the leftover answers can't be written, so that the screen can still read the log.
      const leftoverError = await writeLeftovers();
      while (error === null && pendingOperations[0] !== undefined) {
        const result = await attemptOperation(pendingOperations[0]);
        if (result.ok) pendingOperations.shift();
        else error = result.error;
      }
      error ??= leftoverError;
    } finally {
      // There must be no `await` between the last check of `pendingOperations` and this line, or an operation added in
      // between would never run.
      currentRun = null;
    }
    onError(error);
  };

  /**
   * Runs the queue, and resolves when it's empty or an operation has failed. A queued operation must not await this,
   * because it would deadlock.
   */
  const flush = (): Promise<void> => (currentRun ??= drainQueue());

  const add = (operation: LogOperation): Promise<void> => {
    pendingOperations.push(operation);
    return flush();
  };

  return {
    flush,
    /**
     * Resolves once the answers left by earlier pages have been written, or writing them has failed. Screens wait for
     * this before they read the log.
     */
    leftoversWritten: hasLeftovers ? flush() : Promise.resolve(),
    /** Queues a read or write of the log, and resolves like `flush`. */
    add,
    /**
     * Adds the events to the journal immediately, and queues a write to the log. `onWritten` is called once they're in
     * the log. Resolves to whether the first attempt succeeded. If it failed, the events stay in the queue.
     */
    write: async (
      events: readonly PendingEvent[],
      onWritten?: (writtenEvents: readonly ProgressEvent[]) => void,
    ): Promise<boolean> => {
      const entry = journal.add(events, clock.now());
      let isWritten = false;
      await add(async () => {
        const result = await moveEntryToLog(services, entry);
        if (result.ok) {
          isWritten = true;
          onWritten?.(result.value);
        }
        return result;
      });
      return isWritten;
    },
  };
}

/** Resolves with `null` if the operation's code or the store's couldn't be downloaded. */
async function runIfDownloaded(operation: LogOperation): Promise<Awaited<ReturnType<LogOperation>> | null> {
  const result = await operation().catch(nullIfImportFailed);
  return result?.ok === false && result.error === IMPORT_ERROR ? null : result;
}
