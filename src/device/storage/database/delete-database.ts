import { deleteDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { toStorageError } from '#device/storage/errors.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/**
 * Unlike a transaction, this needs neither free space nor an upgraded database. It waits for every connection to close,
 * and has no timeout, because the request can't be cancelled.
 */
export const deleteDatabase = (name: string): Promise<Result<void, StorageError>> =>
  deleteDB(name).then(
    () => ok(undefined),
    (error: unknown) => failed(toStorageError(error)),
  );
