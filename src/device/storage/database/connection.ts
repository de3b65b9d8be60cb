/** All of a tab's database calls share one connection, which is reopened if the browser drops it. */
import { failed, type Result } from '#base/result.ts';
import { openDatabase, type DatabaseDependencies, type OnClosed } from './database.ts';
import type { Connection } from './schema.ts';
import { toStorageError, toUpdateError } from '#device/storage/errors.ts';
import { withFreezeRetry } from './frozen-page.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

export interface SharedConnection {
  /**
   * Runs `work` on the tab's connection, which is opened on first use. If the connection was lost, opens a new one and
   * retries `work` once.
   */
  readonly run: <Value, ExpectedError = never>(
    work: (connection: Connection) => Promise<Result<Value, ExpectedError>>,
  ) => Promise<Result<Value, ExpectedError | StorageError>>;
  readonly close: () => void;
}

type OpenResult = Result<Connection, StorageError>;

/**
 * The delay before reopening a dropped connection. The browser refuses all connections while it's clearing a site's
 * data, which takes a moment.
 */
const RECONNECT_DELAY_MS = 300;
const MAX_RECONNECT_ATTEMPTS = 3;

/**
 * `prepare` runs on each new connection before anything else can use it. If the browser drops the connection, it's
 * reopened even if nothing needs it yet, so that `prepare` can detect whether the log was deleted too.
 */
export function createSharedConnection(
  name: string,
  dependencies: DatabaseDependencies,
  prepare: (connection: Connection) => Promise<void>,
): SharedConnection {
  // The connection that's open or being opened. `null` if the next call has to open one.
  let currentOpenAttempt: Promise<OpenResult> | null = null;
  let isClosed = false;

  /** Makes sure that a connection that has closed, or failed to open, isn't reused. */
  const discard = (attempt: Promise<OpenResult>): void => {
    if (currentOpenAttempt === attempt) currentOpenAttempt = null;
  };
  const open = (isReconnect = false): Promise<OpenResult> => {
    const attempt = openAndPrepare(name, dependencies, prepare, (wasDropped) => {
      discard(attempt);
      // Don't reconnect if this was already a reconnection, because a broken disk can make the browser drop every new
      // connection.
      if (wasDropped && !isReconnect) scheduleReconnect(MAX_RECONNECT_ATTEMPTS);
    });
    currentOpenAttempt = attempt;
    attempt.then(
      (openResult) => openResult.ok || discard(attempt),
      () => discard(attempt),
    );
    return attempt;
  };

  const scheduleReconnect = (attemptsLeft: number): void => {
    dependencies.setTimer(() => {
      if (isClosed || currentOpenAttempt !== null || attemptsLeft === 0) return;
      open(true).then(
        (openResult) => openResult.ok || scheduleReconnect(attemptsLeft - 1),
        () => {},
      );
    }, RECONNECT_DELAY_MS);
  };

  return {
    run: async (work) => {
      // This loop runs at most twice.
      for (let isRetry = false; ; isRetry = true) {
        if (isClosed) return failed({ kind: 'lost' });
        const attempt = currentOpenAttempt ?? open();
        const openResult = await attempt;
        if (!openResult.ok) return openResult;
        try {
          return await withFreezeRetry(openResult.value, work);
        } catch (error) {
          const storageError = toStorageError(error);
          if (storageError.kind !== 'lost' || isRetry) return failed(storageError);
          openResult.value.close();
          discard(attempt);
        }
      }
    },
    close: () => {
      isClosed = true;
      void currentOpenAttempt?.then((openResult) => openResult.ok && openResult.value.close());
    },
  };
}

async function openAndPrepare(
  name: string,
  dependencies: DatabaseDependencies,
  prepare: (connection: Connection) => Promise<void>,
  onClosed: OnClosed,
): Promise<OpenResult> {
  const openResult = await openDatabase(name, dependencies, onClosed);
  if (!openResult.ok) return openResult;
  try {
    await withFreezeRetry(openResult.value, prepare);
    return openResult;
  } catch (error) {
    openResult.value.close();
    return failed(toUpdateError(toStorageError(error)));
  }
}
