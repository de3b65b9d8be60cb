/** Lets the images of cards travel with a file. A file that needs none stays the plain text that it always was. */
import { failed, ok, type Result } from '#base/result.ts';
import { toStorageError } from '#device/storage/errors.ts';
import type { ArchiveError, ImageArchive } from '#device/storage/image-archive.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { CardImage, ImageError, ImageStore } from './image-service.ts';

export type { ArchiveError, ImageArchive };

export interface FileWithImages {
  readonly name: string;
  readonly content: string | Blob;
  /** How many images it holds, and how many of the named ones this device does not have. */
  readonly images: number;
  readonly missing: number;
}

/** `text` gets the name of each image's file by its id. */
export async function buildFileWithImages(
  store: ImageStore,
  named: Iterable<string>,
  name: string,
  text: (fileNames: ReadonlyMap<string, string>) => string,
): Promise<Result<FileWithImages, StorageError>> {
  const ids = new Set(named);
  const sizes = ids.size > 0 ? await store.sizes() : ok(new Map());
  if (!sizes.ok) return sizes;
  const stored = [...ids].filter((id) => sizes.value.has(id));
  if (stored.length === 0) return ok({ name, content: text(new Map()), images: 0, missing: ids.size });
  let images = 0;
  let error: StorageError | undefined;
  async function* read(): AsyncGenerator<CardImage> {
    for (const id of stored) {
      const image = await store.get(id);
      if (!image.ok) return void (error = image.error);
      if (image.value === undefined) continue;
      images++;
      yield image.value;
    }
  }
  const { writeImageArchive } = await import('#device/storage/image-archive.ts');
  try {
    const content = await writeImageArchive(read(), name, text);
    return error
      ? failed(error)
      : ok({ name: name.replace(/\.\w+$/, '.zip'), content, images, missing: ids.size - images });
  } catch (thrown) {
    // A browser that has no room for the file reports that like a failed download.
    return failed(thrown instanceof TypeError ? { kind: 'quota' } : toStorageError(thrown));
  }
}

/** Resolves with `undefined` for a file that is no ZIP file. */
export async function openArchiveIfZip(
  file: Blob,
  textName: RegExp,
): Promise<Result<ImageArchive | undefined, ArchiveError>> {
  const start = await file
    .slice(0, 4)
    .text()
    .catch(() => '');
  if (start !== 'PK\u0003\u0004') return ok(undefined);
  return (await import('#device/storage/image-archive.ts')).openImageArchive(file, textName);
}

export interface StoreImagesResult {
  /** The ids of those that were new. */
  readonly added: readonly string[];
  readonly damaged: number;
}

/** Stores the images of an archive, or none of them if there is no room. A damaged image is left out. */
export async function storeArchiveImages(
  archive: ImageArchive,
  store: ImageStore,
  onProgress: (fraction: number) => void,
): Promise<Result<StoreImagesResult, ImageError>> {
  const [room, sizes] = await Promise.all([store.checkCapacity(archive.sizes), store.sizes()]);
  if (!room.ok) return room;
  if (!sizes.ok) return sizes;
  const wanted = [...archive.sizes.keys()].filter((id) => !sizes.value.has(id));
  let damaged = 0;
  async function* read(): AsyncGenerator<CardImage> {
    for (const [index, id] of wanted.entries()) {
      onProgress(index / wanted.length);
      const image = await archive.image(id);
      if (image) yield image;
      else damaged++;
    }
  }
  const added = await store.add(read());
  return added.ok ? ok({ added: added.value, damaged }) : added;
}
