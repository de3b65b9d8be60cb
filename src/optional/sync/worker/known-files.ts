/**
 * Caches what this device knows about the remote's files. It's a separate database, so it never blocks saving a grade.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { toStorageError } from '#device/storage/errors.ts';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { getKnownFileIds, type KnownFile, type KnownFiles } from './sync-types.ts';

interface KnownFilesSchema extends DBSchema {
  files: { key: string; value: KnownFile };
  meta: { key: 'scope'; value: string };
}

export interface StoredKnownFiles extends KnownFiles {
  /** Resolves with true if any of these events is in a cached file, including one whose upload wasn't confirmed. */
  readonly hasAnyEvent: (ids: readonly string[]) => Promise<Result<boolean, StorageError>>;
  /** Counts the events that are confirmed to be on the remote, by an upload or a download. */
  readonly countConfirmedEvents: () => Promise<Result<number, StorageError>>;
  readonly clear: () => Promise<Result<unknown, StorageError>>;
}

export function openKnownFiles(databaseName: string): StoredKnownFiles {
  async function withDatabase<Value>(
    work: (db: IDBPDatabase<KnownFilesSchema>) => Promise<Value>,
  ): Promise<Result<Value, StorageError>> {
    let database: IDBPDatabase<KnownFilesSchema> | undefined;
    try {
      database = await openDB<KnownFilesSchema>(databaseName, 1, {
        upgrade: (newDatabase) => {
          newDatabase.createObjectStore('files', { keyPath: 'name' });
          newDatabase.createObjectStore('meta');
        },
      });
      return ok(await withFreezeRetry(database, work));
    } catch (error) {
      return failed(toStorageError(error));
    } finally {
      database?.close();
    }
  }

  const load: KnownFiles['load'] = (scope) =>
    withDatabase(async (database) => {
      if ((await database.get('meta', 'scope')) === scope) return database.getAll('files');
      await database.clear('files');
      await database.put('meta', scope, 'scope');
      return [];
    });

  return {
    load,
    update: async (filesToPut, namesToRemove = []) => {
      if (filesToPut.length + namesToRemove.length === 0) return ok(undefined);
      return withDatabase(async (database) => {
        const { store, done } = database.transaction('files', 'readwrite');
        await Promise.all([
          ...namesToRemove.map((name) => store.delete(name)),
          ...filesToPut.map((file) => store.put(file)),
          done,
        ]);
      });
    },
    hasAnyEvent: (ids) =>
      withDatabase(async (database) => {
        const remoteIds = new Set((await database.getAll('files')).flatMap(getKnownFileIds));
        return ids.some((id) => remoteIds.has(id));
      }),
    countConfirmedEvents: () =>
      withDatabase(async (database) => new Set((await database.getAll('files')).flatMap(getConfirmedIds)).size),
    // Loading a different scope clears the cache.
    clear: () => load(''),
  };
}

function getConfirmedIds(file: KnownFile): readonly string[] {
  const ids = getKnownFileIds(file);
  // Without `unconfirmed`, we can't tell which IDs an unconfirmed upload added, so none of that file's IDs count.
  const { unconfirmed = file.version === null ? ids.length : 0 } = file;
  return ids.slice(0, ids.length - unconfirmed);
}
