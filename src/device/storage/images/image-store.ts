/**
 * Stores the images for the learner's own cards. They have a separate database, so reading the log or its rows never
 * touches them, and saving a grade never waits for an image write. Both pages and workers can open it.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { deleteDatabase } from '#device/storage/database/delete-database.ts';
import { toStorageError } from '#device/storage/errors.ts';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';
import type { CardImage } from './image-file.ts';
import { throwIfInterrupted } from '#device/page-freeze/interruptible.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/**
 * `too-many-images` has the totals that the device would end up with, which exceed `MAX_IMAGE_COUNT` or
 * `MAX_TOTAL_IMAGE_BYTES`.
 */
export type ImageError =
  | StorageError
  | { readonly kind: 'too-many-images'; readonly count: number; readonly bytes: number };

/** Each image's size in bytes, by ID. */
export type ImageSizes = ReadonlyMap<string, number>;

export interface ImageStore {
  readonly get: (id: string) => Promise<Result<CardImage | undefined, StorageError>>;
  /** Returns the sizes without reading the images themselves. */
  readonly sizes: () => Promise<Result<ImageSizes, StorageError>>;
  /**
   * Checks in advance whether adding these images would exceed a limit or, by the browser's estimate, fill the disk.
   */
  readonly checkCapacity: (newSizes: ImageSizes) => Promise<Result<void, ImageError>>;
  /**
   * Stores any images that aren't stored yet, and resolves with their IDs, which can be passed to `remove` to undo the
   * call. Only a few images are in memory at a time. After any error, including one thrown by `images`, the images
   * added so far are removed.
   */
  readonly add: (
    images: AsyncIterable<CardImage> | Iterable<CardImage>,
  ) => Promise<Result<readonly string[], ImageError>>;
  readonly remove: (ids: readonly string[]) => Promise<Result<void, StorageError>>;
  /** Works even on a full disk. */
  readonly removeAll: () => Promise<Result<void, StorageError>>;
}

interface ImageSchema extends DBSchema {
  // Images are stored as plain bytes, because Safari can't store a `Blob` in a private window.
  images: { key: string; value: CardImage };
  sizes: { key: string; value: readonly [id: string, bytes: number] };
}

/** Images are buffered until they add up to this many bytes, and then written in one transaction. */
const BYTES_PER_TRANSACTION = 8_000_000;

export function openImageStore(name: string): ImageStore {
  async function withDatabase<Value>(
    work: (db: IDBPDatabase<ImageSchema>) => Promise<Value>,
  ): Promise<Result<Value, StorageError>> {
    let database: IDBPDatabase<ImageSchema> | undefined;
    try {
      database = await openDB<ImageSchema>(name, 1, {
        upgrade: (newDatabase) => {
          newDatabase.createObjectStore('images', { keyPath: 'id' });
          newDatabase.createObjectStore('sizes');
        },
      });
      return ok(await withFreezeRetry(database, work));
    } catch (error) {
      return failed(toStorageError(error));
    } finally {
      database?.close();
    }
  }

  const writeChanges = (
    imagesToPut: readonly CardImage[],
    idsToRemove: readonly string[],
  ): Promise<Result<void, StorageError>> =>
    withDatabase(async (database) => {
      throwIfInterrupted();
      const transaction = database.transaction(['images', 'sizes'], 'readwrite', { durability: 'strict' });
      const imageStore = transaction.objectStore('images');
      const sizeStore = transaction.objectStore('sizes');
      const requests = [
        ...imagesToPut.flatMap((image) => [
          imageStore.put(image),
          sizeStore.put([image.id, image.bytes.length], image.id),
        ]),
        ...idsToRemove.flatMap((id) => [imageStore.delete(id), sizeStore.delete(id)]),
      ];
      // When the disk is full, the requests only report an abort. The real error comes from the transaction.
      await Promise.all([Promise.allSettled(requests), transaction.done]);
    });

  const readSizes: ImageStore['sizes'] = () =>
    withDatabase(async (database) => new Map(await database.getAll('sizes')));

  /** Pushes each batch's IDs onto `addedIds` before writing it, so that the caller can roll back after an error. */
  async function addAll(
    images: Parameters<ImageStore['add']>[0],
    addedIds: string[],
  ): Promise<Result<void, ImageError>> {
    const storedSizes = await readSizes();
    if (!storedSizes.ok) return storedSizes;
    const storedOrQueuedIds = new Set(storedSizes.value.keys());
    let totalBytes = sumBytes(storedSizes.value);
    let batch: CardImage[] = [];
    let nextFlushAtBytes: number = totalBytes + BYTES_PER_TRANSACTION;
    const flush = (): Promise<Result<void, StorageError>> => {
      const imagesToWrite = batch;
      [batch, nextFlushAtBytes] = [[], totalBytes + BYTES_PER_TRANSACTION];
      addedIds.push(...imagesToWrite.map(({ id }) => id));
      return writeChanges(imagesToWrite, []);
    };
    for await (const image of images) {
      if (storedOrQueuedIds.has(image.id)) continue;
      storedOrQueuedIds.add(image.id);
      totalBytes += image.bytes.length;
      batch.push(image);
      // A flush skips the limit check, but a later check catches any excess, and `add` then removes the images again.
      const result = totalBytes < nextFlushAtBytes ? checkLimits(storedOrQueuedIds.size, totalBytes) : await flush();
      if (!result.ok) return result;
    }
    const limitCheck = checkLimits(storedOrQueuedIds.size, totalBytes);
    return limitCheck.ok && batch.length > 0 ? flush() : limitCheck;
  }

  return {
    get: (id) => withDatabase((database) => database.get('images', id)),
    sizes: readSizes,
    checkCapacity: async (newSizes) => {
      const storedSizes = await readSizes();
      if (!storedSizes.ok) return storedSizes;
      const combinedSizes = new Map([...storedSizes.value, ...newSizes]);
      const limitCheck = checkLimits(combinedSizes.size, sumBytes(combinedSizes));
      if (!limitCheck.ok) return limitCheck;
      const { quota = Infinity, usage = 0 } =
        (await globalThis.navigator?.storage?.estimate?.().catch(() => null)) ?? {};
      const neededBytes = sumBytes(combinedSizes) - sumBytes(storedSizes.value);
      return neededBytes > 0 && neededBytes > quota - usage ? failed({ kind: 'quota' }) : limitCheck;
    },
    add: async (images) => {
      const addedIds: string[] = [];
      let hasSucceeded = false;
      try {
        const result = await addAll(images, addedIds);
        hasSucceeded = result.ok;
        return result.ok ? ok(addedIds) : result;
      } finally {
        if (!hasSucceeded && addedIds.length > 0) await writeChanges([], addedIds);
      }
    },
    remove: (ids) => writeChanges([], ids),
    removeAll: () => deleteDatabase(name),
  };
}

const sumBytes = (sizes: ImageSizes): number => [...sizes.values()].reduce((sum, bytes) => sum + bytes, 0);

const checkLimits = (count: number, bytes: number): Result<void, ImageError> =>
  count > MAX_IMAGE_COUNT || bytes > MAX_TOTAL_IMAGE_BYTES
    ? failed({ kind: 'too-many-images', count, bytes })
    : ok(undefined);
