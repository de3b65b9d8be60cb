/** Bundles card images with exported files as a ZIP, and unpacks them. One file without images stays plain text. */
import { failed, ok, type Result } from '#base/result.ts';
import { toStorageError } from '#device/storage/errors.ts';
import type { ArchiveError, BuildTextFiles, ImageArchive } from '#device/storage/images/image-archive.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import type { ImageError, ImageStore } from '#device/storage/images/image-store.ts';

export interface FileWithImages {
  readonly name: string;
  readonly content: string | Blob;
  /** The number of images in the file. */
  readonly images: number;
  /** The number of images that the cards refer to, but that aren't on this device. */
  readonly missing: number;
  /** The number of images that `convert` left out. */
  readonly leftOut: number;
}

/**
 * Builds a ZIP file with the text files and those of `imageIds` that are on this device. A single text file without
 * images is returned by itself, as `name`. `convert` returns what to write under an image's ID, or `undefined` to leave
 * the image out.
 */
export async function buildFileWithImages(
  store: ImageStore,
  imageIds: Iterable<string>,
  name: string,
  buildFiles: BuildTextFiles,
  convert = async (image: CardImage): Promise<Pick<CardImage, 'type' | 'bytes'> | undefined> => image,
): Promise<Result<FileWithImages, StorageError>> {
  const ids = new Set(imageIds);
  const sizes = ids.size > 0 ? await store.sizes() : ok(new Map());
  if (!sizes.ok) return sizes;
  const storedIds = [...ids].filter((id) => sizes.value.has(id));
  const [textFile, otherFile] = storedIds.length === 0 ? buildFiles(new Map()) : [];
  if (textFile && !otherFile) return ok({ name, content: textFile.text, images: 0, missing: ids.size, leftOut: 0 });
  let imageCount = 0;
  let leftOut = 0;
  let error: StorageError | undefined;
  async function* readImages(): AsyncGenerator<CardImage> {
    for (const id of storedIds) {
      const image = await store.get(id);
      // End the archive early. The error is returned below.
      if (!image.ok) return void (error = image.error);
      if (image.value === undefined) continue;
      const file = await convert(image.value);
      if (file === undefined) leftOut++;
      else {
        imageCount++;
        yield { id, type: file.type, bytes: file.bytes };
      }
    }
  }
  const { writeImageArchive } = await import('#device/storage/images/image-archive.ts');
  try {
    const content = await writeImageArchive(readImages(), buildFiles);
    if (error) return failed(error);
    const missing = ids.size - imageCount - leftOut;
    return ok({ name: name.replace(/\.\w+$/, '.zip'), content, images: imageCount, missing, leftOut });
  } catch (exception) {
    // If there isn't enough space for the file, the browser throws a `TypeError`, as it does for a failed download.
    return failed(exception instanceof TypeError ? { kind: 'quota' } : toStorageError(exception));
  }
}

/** Returns `undefined` if the file isn't a ZIP file. `textNamePattern` identifies the text files inside the archive. */
export async function openArchiveIfZip(
  file: Blob,
  textNamePattern: RegExp,
  maxTexts = 1,
): Promise<Result<ImageArchive | undefined, ArchiveError>> {
  const signature = await file
    .slice(0, 4)
    .text()
    .catch(() => '');
  if (signature !== 'PK\u0003\u0004') return ok(undefined);
  return (await import('#device/storage/images/image-archive.ts')).openImageArchive(file, textNamePattern, maxTexts);
}

export interface StoreImagesResult {
  /** The IDs of the images that weren't already on the device. */
  readonly added: readonly string[];
  /** The number of images that were skipped because they're damaged. */
  readonly damaged: number;
}

/** Stores an archive's images, or none of them if there isn't enough space. Damaged images are skipped. */
export async function storeArchiveImages(
  archive: ImageArchive,
  store: ImageStore,
  onProgress: (fraction: number) => void,
): Promise<Result<StoreImagesResult, ImageError>> {
  const [capacityCheck, sizes] = await Promise.all([store.checkCapacity(archive.sizes), store.sizes()]);
  if (!capacityCheck.ok) return capacityCheck;
  if (!sizes.ok) return sizes;
  const newIds = [...archive.sizes.keys()].filter((id) => !sizes.value.has(id));
  let damagedCount = 0;
  async function* readImages(): AsyncGenerator<CardImage> {
    for (const [index, id] of newIds.entries()) {
      onProgress(index / newIds.length);
      const image = await archive.image(id);
      if (image) yield image;
      else damagedCount++;
    }
  }
  const addResult = await store.add(readImages());
  return addResult.ok ? ok({ added: addResult.value, damaged: damagedCount }) : addResult;
}
