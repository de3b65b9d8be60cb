/** Keeps what this device knows about the files of the storage in a database of its own, so no grade waits for it. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { toStorageError } from '#device/storage/errors.ts';
import { withFreezeRetry } from '#device/storage/frozen-page.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { getKnownFileIds, type KnownFile, type KnownFiles } from './sync-types.ts';

interface Schema extends DBSchema {
  files: { key: string; value: KnownFile };
  meta: { key: 'scope'; value: string };
}

export interface StoredKnownFiles extends KnownFiles {
  /** Whether any of these events is in the storage, or may be. */
  readonly hasAnyEvent: (ids: readonly string[]) => Promise<Result<boolean, StorageError>>;
  /** How many events the storage has confirmed or sent. */
  readonly countStored: () => Promise<Result<number, StorageError>>;
  readonly clear: () => Promise<Result<unknown, StorageError>>;
}

export function openKnownFiles(name: string): StoredKnownFiles {
  async function run<Value>(work: (db: IDBPDatabase<Schema>) => Promise<Value>): Promise<Result<Value, StorageError>> {
    let database: IDBPDatabase<Schema> | undefined;
    try {
      database = await openDB<Schema>(name, 1, {
        upgrade: (created) => {
          created.createObjectStore('files', { keyPath: 'name' });
          created.createObjectStore('meta');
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
    run(async (database) => {
      if ((await database.get('meta', 'scope')) === scope) return database.getAll('files');
      await database.clear('files');
      await database.put('meta', scope, 'scope');
      return [];
    });

  return {
    load,
    change: async (put, forget = []) => {
      if (put.length + forget.length === 0) return ok(undefined);
      return run(async (database) => {
        const { store, done } = database.transaction('files', 'readwrite');
        await Promise.all([...forget.map((file) => store.delete(file)), ...put.map((file) => store.put(file)), done]);
      });
    },
    hasAnyEvent: (ids) =>
      run(async (database) => {
        const stored = new Set((await database.getAll('files')).flatMap(getKnownFileIds));
        return ids.some((id) => stored.has(id));
      }),
    countStored: () => run(async (database) => new Set((await database.getAll('files')).flatMap(confirmedIdsIn)).size),
    clear: () => load(''),
  };
}

function confirmedIdsIn(file: KnownFile): readonly string[] {
  const ids = getKnownFileIds(file);
  // The release before this field noted only that an upload had begun.
  const { unconfirmed = file.version === null ? ids.length : 0 } = file;
  return ids.slice(0, ids.length - unconfirmed);
}
