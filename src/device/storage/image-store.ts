/**
 * Keeps the images of own cards in a database of their own, so that nothing which reads the log or its rows ever meets
 * them, and no grade waits while they are written. Pages and workers can both open it.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { toStorageError } from './errors.ts';
import { withFreezeRetry } from './frozen-page.ts';
import type { CardImage } from './image-file.ts';
import { throwIfInterrupted } from './interruptible.ts';
import type { StorageError } from './progress-store.ts';

/** `too-many-images` tells what the device would hold, which is beyond `MOST_IMAGES` or `MOST_IMAGE_BYTES`. */
export type ImageError =
  | StorageError
  | { readonly kind: 'too-many-images'; readonly count: number; readonly bytes: number };

/** The number of bytes of each image, by its id. */
export type ImageSizes = ReadonlyMap<string, number>;

export interface ImageStore {
  readonly get: (id: string) => Promise<Result<CardImage | undefined, StorageError>>;
  /** Reads no image. */
  readonly sizes: () => Promise<Result<ImageSizes, StorageError>>;
  /** Says at once whether adding these would pass a limit or, as far as the browser tells, fill the disk. */
  readonly checkCapacity: (wanted: ImageSizes) => Promise<Result<void, ImageError>>;
  /**
   * Stores the images that are not there yet, and resolves with their ids, which `remove` takes to undo it. It holds only
   * a few of them in memory. After an error, even one that `images` throws, it removes what it has stored.
   */
  readonly add: (
    images: AsyncIterable<CardImage> | Iterable<CardImage>,
  ) => Promise<Result<readonly string[], ImageError>>;
  readonly remove: (ids: readonly string[]) => Promise<Result<void, StorageError>>;
}

interface Schema extends DBSchema {
  // Safari cannot store a `Blob` in a private window, so these are plain bytes.
  images: { key: string; value: CardImage };
  sizes: { key: string; value: readonly [id: string, bytes: number] };
}

const BYTES_PER_TRANSACTION = 8_000_000;

export function openImageStore(name: string): ImageStore {
  async function run<Value>(work: (db: IDBPDatabase<Schema>) => Promise<Value>): Promise<Result<Value, StorageError>> {
    let database: IDBPDatabase<Schema> | undefined;
    try {
      database = await openDB<Schema>(name, 1, {
        upgrade: (created) => {
          created.createObjectStore('images', { keyPath: 'id' });
          created.createObjectStore('sizes');
        },
      });
      return ok(await withFreezeRetry(database, work));
    } catch (error) {
      return failed(toStorageError(error));
    } finally {
      database?.close();
    }
  }

  const change = (put: readonly CardImage[], removed: readonly string[]): Promise<Result<void, StorageError>> =>
    run(async (database) => {
      throwIfInterrupted();
      const transaction = database.transaction(['images', 'sizes'], 'readwrite', { durability: 'strict' });
      const images = transaction.objectStore('images');
      const sizes = transaction.objectStore('sizes');
      const requests = [
        ...put.flatMap((image) => [images.put(image), sizes.put([image.id, image.bytes.length], image.id)]),
        ...removed.flatMap((id) => [images.delete(id), sizes.delete(id)]),
      ];
      // When the disk is full, the requests only say that they were aborted, and the transaction says why.
      await Promise.all([Promise.allSettled(requests), transaction.done]);
    });

  const sizes: ImageStore['sizes'] = () => run(async (database) => new Map(await database.getAll('sizes')));

  /** Notes in `added` what it has stored so far. */
  async function addAll(images: Parameters<ImageStore['add']>[0], added: string[]): Promise<Result<void, ImageError>> {
    const stored = await sizes();
    if (!stored.ok) return stored;
    const ids = new Set(stored.value.keys());
    let bytes = totalOf(stored.value);
    let batch: CardImage[] = [];
    let flushAt: number = bytes + BYTES_PER_TRANSACTION;
    const flush = (): Promise<Result<void, StorageError>> => {
      const put = batch;
      [batch, flushAt] = [[], bytes + BYTES_PER_TRANSACTION];
      added.push(...put.map(({ id }) => id));
      return change(put, []);
    };
    for await (const image of images) {
      if (ids.has(image.id)) continue;
      ids.add(image.id);
      bytes += image.bytes.length;
      batch.push(image);
      const written = bytes < flushAt ? withinLimits(ids.size, bytes) : await flush();
      if (!written.ok) return written;
    }
    const fits = withinLimits(ids.size, bytes);
    return fits.ok && batch.length > 0 ? flush() : fits;
  }

  return {
    get: (id) => run((database) => database.get('images', id)),
    sizes,
    checkCapacity: async (wanted) => {
      const stored = await sizes();
      if (!stored.ok) return stored;
      const all = new Map([...stored.value, ...wanted]);
      const fits = withinLimits(all.size, totalOf(all));
      if (!fits.ok) return fits;
      const { quota = Infinity, usage = 0 } =
        (await globalThis.navigator?.storage?.estimate?.().catch(() => null)) ?? {};
      const neededBytes = totalOf(all) - totalOf(stored.value);
      return neededBytes > 0 && neededBytes > quota - usage ? failed({ kind: 'quota' }) : fits;
    },
    add: async (images) => {
      const added: string[] = [];
      let isDone = false;
      try {
        const all = await addAll(images, added);
        isDone = all.ok;
        return all.ok ? ok(added) : all;
      } finally {
        if (!isDone && added.length > 0) await change([], added);
      }
    },
    remove: (ids) => change([], ids),
  };
}

const totalOf = (sizes: ImageSizes): number => [...sizes.values()].reduce((sum, bytes) => sum + bytes, 0);

const withinLimits = (count: number, bytes: number): Result<void, ImageError> =>
  count > MAX_IMAGE_COUNT || bytes > MAX_TOTAL_IMAGE_BYTES
    ? failed({ kind: 'too-many-images', count, bytes })
    : ok(undefined);
