import { failed, type Result } from '#base/result.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { moveEntryToLog, moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** A read or write of the log. */
type Work = () => Promise<Result<unknown, StorageError>>;

/**
 * Runs reads and writes of the log one after the other, so that each sees what the previous one has written. If one
 * fails, the queue stops there until `flush` is called again. Answers that wait in the queue are also in the journal,
 * so they survive when the screen or the page is closed. After each run, `onError` is called with the reason why the
 * queue has stopped, or with `null`.
 */
export function createWriteQueue(
  services: Pick<Services, 'journal' | 'progress' | 'content' | 'clock'>,
  onError: (error: StorageError | null) => void,
) {
  const { journal, clock } = services;
  const waiting: Work[] = [];
  let running: Promise<void> | null = null;
  /** Whether earlier pages have left answers in the journal, which are written first. */
  let hasLeftovers = journal.entries().length > 0;

  const writeLeftovers = async (): Promise<StorageError | null> => {
    const error = hasLeftovers ? await moveJournalToLog(services) : null;
    hasLeftovers = error !== null;
    return error;
  };

  /**
   * Leaving a page cancels its downloads, including the code that a first write needs. The browser reports that either
   * before the page is frozen or after it has come back, so we try again both now and on its return.
   */
  const attempt = async (work: Work): ReturnType<Work> => {
    const result = (await work().catch(nullIfCodeIsMissing)) ?? (await work().catch(nullIfCodeIsMissing));
    if (result) return result;
    const stop = onWindowEvents({
      pageshow: () => {
        stop();
        void flush();
      },
    });
    return failed({ kind: 'unknown', message: 'a part of Quorum couldn’t be downloaded' });
  };

  const run = async (): Promise<void> => {
    let error: StorageError | null = null;
    try {
      // Even if these answers cannot be written, the screen can still read the log.
      const leftoverError = await writeLeftovers();
      while (error === null && waiting[0] !== undefined) {
        const result = await attempt(waiting[0]);
        if (result.ok) waiting.shift();
        else error = result.error;
      }
      error ??= leftoverError;
    } finally {
      // There must be no `await` between the last look at `waiting` and this line. Otherwise, work that is added in
      // between would never run.
      running = null;
    }
    onError(error);
  };

  /**
   * Resolves when the queue is empty or something has failed. Work in the queue must not wait for it, because it would
   * wait for itself.
   */
  const flush = (): Promise<void> => (running ??= run());

  const add = (work: Work): Promise<void> => {
    waiting.push(work);
    return flush();
  };

  return {
    flush,
    /**
     * Resolves when the answers of earlier pages have been written, or when writing them has failed. A screen reads the
     * log after that.
     */
    leftoversWritten: hasLeftovers ? flush() : Promise.resolve(),
    /** Adds a read or write of the log to the queue. */
    add,
    /**
     * Puts events into the journal at once, and writes them to the log when it is their turn. `onWritten` is called
     * when they have been saved. Resolves to whether the first attempt has succeeded. If it has failed, the events stay
     * in the queue.
     */
    write: async (
      events: readonly PendingEvent[],
      onWritten?: (written: readonly ProgressEvent[]) => void,
    ): Promise<boolean> => {
      const entry = journal.add(events, clock.now());
      let isWritten = false;
      await add(async () => {
        const written = await moveEntryToLog(services, entry);
        if (written.ok) {
          isWritten = true;
          onWritten?.(written.value);
        }
        return written;
      });
      return isWritten;
    },
  };
}

/** Every browser words a failed `import()` differently, but all of them mention the module. */
function nullIfCodeIsMissing(error: unknown): null {
  if (error instanceof TypeError && /module/i.test(error.message)) return null;
  throw error;
}
