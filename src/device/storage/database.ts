/**
 * Creates the database, opens it, and upgrades older versions. No migration may lose any event of the log, but `rows`
 * can always be rebuilt from it.
 */
import { openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import { abortTransaction } from './abort.ts';
import { toStorageError } from './errors.ts';
import type { StorageError } from './progress-store.ts';
import type { Connection, LogHead, ProgressSchema, UpgradeTransaction } from './schema.ts';

export interface UpgradeRequest {
  readonly name: string;
  readonly oldSchema: number;
}

export type UpgradeReply = Result<null, StorageError>;

/** What the database needs from its environment. */
export interface DatabaseDependencies {
  /** Returns random lower-case letters and digits, so many that no two tokens are ever equal. */
  readonly newToken: () => string;
  /** Calls `run` once after `ms`, unless the function it returns is called first. */
  readonly setTimer: (run: () => void, ms: number) => () => void;
  /** Calls `run` when the learner leaves the page, unless the function it returns is called first. */
  readonly onPageLeave: (run: () => void) => () => void;
  /**
   * Runs before an upgrade, while the older database can still be read as it is. The upgrade waits for the promise,
   * which must never reject.
   */
  readonly beforeUpgrade?: () => Promise<void>;
  /** Upgrades the database in a worker. Resolves with `null` if that isn't possible, and the upgrade then runs here. */
  readonly upgradeInWorker?: (request: UpgradeRequest) => Promise<UpgradeReply | null>;
}

export const createLogHead = (newToken: () => string): LogHead => ({
  device: newToken(),
  nextSeq: 1,
  nextTick: 0,
  events: 0,
  projection: projectionVersion,
});

/** Creates the stores of a new database. An older database is upgraded step by step in `migrations.ts`. */
function createStores({ db }: UpgradeTransaction, newToken: () => string): void {
  db.createObjectStore('log', { keyPath: ['lastTick', 'firstId'] }).createIndex('subjects', 'subjects', {
    multiEntry: true,
  });
  db.createObjectStore('rows', { keyPath: 'subject' }).createIndex('due', 'due');
  void db.createObjectStore('meta').put(createLogHead(newToken), 'head');
}

/** Increase this number with every change to the stores, and add a step to `migrations.ts`. */
const SCHEMA_VERSION = 2;
/** Leaves room for this many versions of the projection before the next schema. */
const PROJECTIONS_PER_SCHEMA = 1000;

/**
 * The version of the database also contains the version of the projection, because older reducers would update the new
 * rows wrongly. So when a newer version opens the database, a tab with older code has to close its connection. If that
 * tab opens the database again, it learns that the database is too new for it.
 */
export const databaseVersion = SCHEMA_VERSION * PROJECTIONS_PER_SCHEMA + projectionVersion;

/** If another tab has not closed an older version of the database after this time, opening it fails as `blocked`. */
const OPEN_LIMIT_MS = 5000;

/**
 * Called when a connection closes although we did not ask for it. `wasDropped` is false when another tab needs a newer
 * version, and true when the browser dropped the connection or the database was deleted.
 */
export type OnClosed = (wasDropped: boolean) => void;

/** Opens the database. If it has an older version, nothing in it changes until `beforeUpgrade` is done. */
export async function openDatabase(
  name: string,
  dependencies: DatabaseDependencies,
  onClosed: OnClosed,
): Promise<Result<Connection, StorageError>> {
  // First open the database as it is, to find out its version. Starting an upgrade and aborting it would also tell us,
  // but Safari does not cope with a page that is closed during an upgrade (see `openOrUpgrade`).
  const opened = await openOrUpgrade(name, dependencies, onClosed);
  if (!opened.ok || opened.value.version === databaseVersion) return opened;
  const found = opened.value.version;
  opened.value.close();
  if (found > databaseVersion) return failed({ kind: 'newer', found, known: databaseVersion });
  const oldSchema = Math.floor(found / PROJECTIONS_PER_SCHEMA);
  // If there was no database, the browser has just created an empty one with version 1.
  if (oldSchema === 0) {
    return openOrUpgrade(name, dependencies, onClosed, async (upgrade) => createStores(upgrade, dependencies.newToken));
  }
  // Upgrades are rare, so their code is loaded only when it is needed.
  const { migrate } = await import('./migrations.ts');
  await dependencies.beforeUpgrade?.();
  const upgraded = await dependencies.upgradeInWorker?.({ name, oldSchema });
  if (upgraded && !upgraded.ok) return upgraded;
  // If the worker has upgraded the database, this only opens it.
  return openOrUpgrade(name, dependencies, onClosed, (upgrade) => migrate(upgrade, oldSchema));
}

/**
 * Opens the database as it is, or upgrades it to this version with `upgradeStores`. If that throws, the database stays
 * as it was.
 */
export async function openOrUpgrade(
  name: string,
  { setTimer, onPageLeave }: DatabaseDependencies,
  onClosed: OnClosed,
  upgradeStores?: (upgrade: UpgradeTransaction) => Promise<void>,
): Promise<Result<Connection, StorageError>> {
  let stopTimer = (): void => {};
  let stopListening = (): void => {};
  /** Why the upgrade failed. We keep the reason here, because `openDB` only reports that the upgrade was aborted. */
  let reason: unknown;
  try {
    const opening = openDB<ProgressSchema>(name, upgradeStores && databaseVersion, {
      upgrade: (_database, _oldVersion, _newVersion, upgrade) => {
        // Once the upgrade runs, no other tab can block it, so it may take as long as it needs.
        stopTimer();
        // If a page is closed during an upgrade, Safari refuses to open the database until the browser restarts, so
        // abort the upgrade before the page goes.
        stopListening = onPageLeave(() => abortTransaction(upgrade));
        upgrade.done.catch((error: unknown) => {
          reason ??= error;
        });
        upgradeStores?.(upgrade).catch((error: unknown) => {
          reason = error;
          abortTransaction(upgrade);
        });
      },
      blocking: (_current, wanted, event) => {
        (event.target as IDBDatabase).close();
        onClosed(wanted === null);
      },
      terminated: () => onClosed(true),
    });
    const limit = new Promise<undefined>((resolve) => {
      stopTimer = setTimer(() => resolve(undefined), OPEN_LIMIT_MS);
    });
    const connection = await Promise.race([opening, limit]);
    if (connection !== undefined) return ok(connection);
    // If the database still opens later, close it, because nobody will use this connection. If opening fails later,
    // there is nothing more to report, because the caller has already been told `blocked`.
    opening.then((late) => late.close()).catch(() => {});
    return failed({ kind: 'blocked' });
  } catch (error) {
    return failed(openingError(reason ?? error));
  } finally {
    stopTimer();
    stopListening();
  }
}

function openingError(error: unknown): StorageError {
  // If the browser offers no IndexedDB, `indexedDB` is undefined or not an object, and using it throws a plain error.
  if (!(error instanceof DOMException) && typeof globalThis.indexedDB?.open !== 'function') return { kind: 'denied' };
  const storageError = toStorageError(error);
  // Firefox reports `InvalidStateError` in private windows that store nothing.
  return error instanceof DOMException && error.name === 'InvalidStateError' ? { kind: 'denied' } : storageError;
}
