/** All calls of a tab share one connection, which is opened again when the browser drops it. */
import { failed, type Result } from '#base/result.ts';
import { openDatabase, type DatabaseDependencies, type OnClosed } from './database.ts';
import type { Connection } from './schema.ts';
import { toStorageError } from './errors.ts';
import { withFreezeRetry } from './frozen-page.ts';
import type { StorageError } from './progress-store.ts';

export interface SharedConnection {
  /**
   * Runs `work` on the tab's only connection, which is opened when it is first needed. If the connection was lost,
   * opens a new one and runs `work` once more.
   */
  readonly run: <Value, ExpectedError = never>(
    work: (connection: Connection) => Promise<Result<Value, ExpectedError>>,
  ) => Promise<Result<Value, ExpectedError | StorageError>>;
  readonly close: () => void;
}

type Opened = Result<Connection, StorageError>;

/**
 * How long to wait before replacing a dropped connection. A browser refuses every connection while it clears the data
 * of a site, which takes a moment.
 */
const REPLACE_AFTER_MS = 300;
const MOST_REPLACE_TRIES = 3;

/**
 * `prepare` runs on every new connection before anything else may use it. If the browser drops the connection, we open
 * a new one even if nobody needs it yet, because `prepare` then notices whether the log was deleted too.
 */
export function createSharedConnection(
  name: string,
  dependencies: DatabaseDependencies,
  prepare: (connection: Connection) => Promise<void>,
): SharedConnection {
  let current: Promise<Opened> | null = null;
  let isClosed = false;

  /** Makes sure that a connection that has closed, or that never opened, is not used again. */
  const forget = (attempt: Promise<Opened>): void => {
    if (current === attempt) current = null;
  };
  const open = (isReplacement = false): Promise<Opened> => {
    const attempt = openPrepared(name, dependencies, prepare, (wasDropped) => {
      forget(attempt);
      // Do not replace a replacement, because the browser may drop every new connection if the disk is broken.
      if (wasDropped && !isReplacement) replace(MOST_REPLACE_TRIES);
    });
    current = attempt;
    attempt.then(
      (opened) => opened.ok || forget(attempt),
      () => forget(attempt),
    );
    return attempt;
  };

  const replace = (tries: number): void => {
    dependencies.setTimer(() => {
      if (isClosed || current !== null || tries === 0) return;
      open(true).then(
        (opened) => opened.ok || replace(tries - 1),
        () => {},
      );
    }, REPLACE_AFTER_MS);
  };

  return {
    run: async (work) => {
      for (let isRetry = false; ; isRetry = true) {
        if (isClosed) return failed({ kind: 'lost' });
        const attempt = current ?? open();
        const opened = await attempt;
        if (!opened.ok) return opened;
        try {
          return await withFreezeRetry(opened.value, work);
        } catch (error) {
          const storageError = toStorageError(error);
          if (storageError.kind !== 'lost' || isRetry) return failed(storageError);
          opened.value.close();
          forget(attempt);
        }
      }
    },
    close: () => {
      isClosed = true;
      void current?.then((opened) => opened.ok && opened.value.close());
    },
  };
}

async function openPrepared(
  name: string,
  dependencies: DatabaseDependencies,
  prepare: (connection: Connection) => Promise<void>,
  onClosed: OnClosed,
): Promise<Opened> {
  const opened = await openDatabase(name, dependencies, onClosed);
  if (!opened.ok) return opened;
  try {
    await withFreezeRetry(opened.value, prepare);
    return opened;
  } catch (error) {
    opened.value.close();
    return failed(toStorageError(error));
  }
}
