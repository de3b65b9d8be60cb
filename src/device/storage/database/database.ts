/**
 * Creates, opens and upgrades the database. A migration must never lose an event from the log, but `rows` can always be
 * rebuilt from the log.
 */
import { openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import { abortTransaction } from './abort.ts';
import { databaseVersion, PROJECTIONS_PER_SCHEMA, SCHEMA_VERSION } from './database-version.ts';
import { toStorageError, toUpdateError } from '#device/storage/errors.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Connection, LogHead, ProgressSchema, UpgradeTransaction } from './schema.ts';

export interface UpgradeRequest {
  readonly name: string;
  readonly oldSchema: number;
}

export type UpgradeReply = Result<null, StorageError>;

/** What the database needs from its environment. */
export interface DatabaseDependencies {
  /** Returns a string of random lower-case letters and digits, long enough that tokens never collide. */
  readonly newToken: () => string;
  /** Calls `callback` once after `ms`. Returns a function that cancels the timer. */
  readonly setTimer: (callback: () => void, ms: number) => () => void;
  /** Calls `callback` when the learner leaves the page. Returns a function that unsubscribes. */
  readonly onPageLeave: (callback: () => void) => () => void;
  /**
   * Runs before an upgrade, while the old database can still be read unchanged. The upgrade waits for the promise,
   * which must never reject. `rewritesLog` is true if the schema has changed, and not only the projections.
   */
  readonly beforeUpgrade?: (rewritesLog: boolean) => Promise<void>;
  /**
   * Upgrades the database and rebuilds its rows in a worker. Resolves with `null` if that isn't possible, and both then
   * run here.
   */
  readonly upgradeInWorker?: (request: UpgradeRequest) => Promise<UpgradeReply | null>;
}

/** Returns the head of an empty log, with a new device ID. */
export const createLogHead = (newToken: () => string): LogHead => ({
  device: newToken(),
  nextSeq: 1,
  nextTick: 0,
  events: 0,
  projection: projectionVersion,
});

/** Creates the object stores of a new database. Older databases are upgraded step by step in `migrations.ts`. */
async function createStores({ db }: UpgradeTransaction, newToken: () => string): Promise<void> {
  db.createObjectStore('log', { keyPath: ['lastTick', 'firstId'] }).createIndex('subjects', 'subjects', {
    multiEntry: true,
  });
  db.createObjectStore('rows', { keyPath: 'subject' }).createIndex('due', 'due');
  void db.createObjectStore('meta').put(createLogHead(newToken), 'head');
}

/** Opening fails with `blocked` if another tab hasn't closed its connection to an older version within this time. */
const OPEN_TIMEOUT_MS = 5000;

/**
 * Called when a connection closes unexpectedly. `wasDropped` is true if the browser dropped the connection or the
 * database was deleted, and false if another tab needs a newer version.
 */
export type OnClosed = (wasDropped: boolean) => void;

/**
 * Opens the database, upgrading it if necessary. An older database isn't changed until `beforeUpgrade` has finished.
 */
export async function openDatabase(
  name: string,
  dependencies: DatabaseDependencies,
  onClosed: OnClosed,
): Promise<Result<Connection, StorageError>> {
  // Open the database without upgrading first, to find out its version. Starting an upgrade and aborting it would work
  // too, but Safari can't cope with a page closing during an upgrade (see `openOrUpgrade`).
  const openResult = await openOrUpgrade(name, dependencies, onClosed);
  if (!openResult.ok || openResult.value.version === databaseVersion) return openResult;
  const existingVersion = openResult.value.version;
  openResult.value.close();
  if (existingVersion > databaseVersion) {
    return failed({ kind: 'newer', found: existingVersion, known: databaseVersion });
  }
  const oldSchema = Math.floor(existingVersion / PROJECTIONS_PER_SCHEMA);
  // If there was no database, the browser has just created an empty one with version 1.
  if (oldSchema === 0) {
    return openOrUpgrade(name, dependencies, onClosed, (upgrade) => createStores(upgrade, dependencies.newToken));
  }
  const { beforeUpgrade, upgradeInWorker, ...pageDependencies } = dependencies;
  await beforeUpgrade?.(oldSchema < SCHEMA_VERSION);
  const workerResult = await upgradeInWorker?.({ name, oldSchema });
  // The worker only gets one turn, so the page does anything that's still left.
  if (workerResult?.ok) return openDatabase(name, pageDependencies, onClosed);
  if (workerResult) return failed(toUpdateError(workerResult.error));
  const { migrate } = await import('./migrations.ts');
  const upgradeResult = await openOrUpgrade(name, dependencies, onClosed, (upgrade) => migrate(upgrade, oldSchema));
  return upgradeResult.ok ? upgradeResult : failed(toUpdateError(upgradeResult.error));
}

/**
 * Opens the database at its existing version or, if `upgradeStores` is given, upgrades it to `databaseVersion`. If
 * `upgradeStores` throws, the database is left unchanged. Fails with `blocked` if neither opening nor the start of the
 * upgrade happens within `OPEN_TIMEOUT_MS`.
 */
export async function openOrUpgrade(
  name: string,
  { newToken, setTimer, onPageLeave }: DatabaseDependencies,
  onClosed: OnClosed,
  upgradeStores?: (upgrade: UpgradeTransaction) => Promise<void>,
): Promise<Result<Connection, StorageError>> {
  let cancelTimeout = (): void => {};
  let stopListening = (): void => {};
  /** Captured here because `openDB` only reports that the upgrade was aborted, not why. */
  let upgradeError: unknown;
  try {
    const openPromise = openDB<ProgressSchema>(name, upgradeStores && databaseVersion, {
      upgrade: (_database, oldVersion, _newVersion, upgrade) => {
        // Once the upgrade has started, no other tab can block it, so it can take as long as it needs.
        cancelTimeout();
        // If a page closes during an upgrade, Safari refuses to open the database until the browser restarts, so abort
        // the upgrade first.
        stopListening = onPageLeave(() => abortTransaction(upgrade));
        upgrade.done.catch((error: unknown) => {
          upgradeError ??= error;
        });
        if (upgradeStores === undefined) return;
        // Another tab may have deleted the database since the caller looked at its version.
        const isNew = oldVersion < PROJECTIONS_PER_SCHEMA;
        (isNew ? createStores(upgrade, newToken) : upgradeStores(upgrade)).catch((error: unknown) => {
          upgradeError = error;
          abortTransaction(upgrade);
        });
      },
      blocking: (_currentVersion, requestedVersion, event) => {
        (event.target as IDBDatabase).close();
        // There's no requested version when the database is being deleted.
        onClosed(requestedVersion === null);
      },
      terminated: () => onClosed(true),
    });
    const timeout = new Promise<undefined>((resolve) => {
      cancelTimeout = setTimer(() => resolve(undefined), OPEN_TIMEOUT_MS);
    });
    const connection = await Promise.race([openPromise, timeout]);
    if (connection !== undefined) return ok(connection);
    // If the database does open later, close it, because nothing will use the connection. A later failure can be
    // ignored, because the caller has already received `blocked`.
    openPromise.then((lateConnection) => lateConnection.close()).catch(() => {});
    return failed({ kind: 'blocked' });
  } catch (error) {
    return failed(toOpenError(upgradeError ?? error));
  } finally {
    cancelTimeout();
    stopListening();
  }
}

function toOpenError(error: unknown): StorageError {
  // If the browser doesn't provide IndexedDB, `indexedDB` is undefined or not an object, and using it throws a plain
  // error.
  if (!(error instanceof DOMException) && typeof globalThis.indexedDB?.open !== 'function') return { kind: 'denied' };
  const storageError = toStorageError(error);
  // Firefox throws `InvalidStateError` in private windows that don't allow storage.
  return error instanceof DOMException && error.name === 'InvalidStateError' ? { kind: 'denied' } : storageError;
}
