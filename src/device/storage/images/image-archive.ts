/**
 * Reads and writes ZIP files that contain text files (a backup or a card export) and the images that they refer to.
 * Both directions hold only one image in memory at a time, and rely on the browser to keep a large file on disk.
 */
import {
  BlobReader,
  BlobWriter,
  type FileEntry,
  Uint8ArrayReader,
  ZipWriter,
} from '@zip.js/zip.js/lib/zip-core-native.js';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { MAX_BACKUP_BYTES } from '#study/progress/log/log-limits.ts';
import { type CardImage, imageFileName, parseImageFile } from './image-file.ts';
import type { ImageSizes } from './image-store.ts';
import { listZipFiles } from '#device/storage/encoding/zip-entries.ts';

const IMAGE_FOLDER = 'pictures/';

/** Receives each image's file name by ID, so that the text files can refer to the images. */
export type BuildTextFiles = (
  imageNames: ReadonlyMap<string, string>,
) => readonly { readonly name: string; readonly text: string }[];

export async function writeImageArchive(images: AsyncIterable<CardImage>, buildFiles: BuildTextFiles): Promise<Blob> {
  // Level 0, because images are already compressed.
  const zip = new ZipWriter(new BlobWriter('application/zip'), { level: 0 });
  const fileNames = new Map<string, string>();
  for await (const image of images) {
    fileNames.set(image.id, imageFileName(image));
    await zip.add(IMAGE_FOLDER + imageFileName(image), new Uint8ArrayReader(image.bytes));
  }
  for (const { name, text } of buildFiles(fileNames)) await zip.add(name, new BlobReader(new Blob([text])));
  return zip.close();
}

export interface ImageArchive {
  /** The backup, or the card files. There's at least one. */
  readonly texts: readonly File[];
  /** Each image's size in bytes, by ID, as declared by the archive. */
  readonly sizes: ImageSizes;
  /** Resolves with `undefined` if the image isn't in the archive, is too large or is damaged. */
  readonly image: (id: string) => Promise<CardImage | undefined>;
  /** Like `image`, but for a card export, where the file under an ID is a copy of that image with other bytes. */
  readonly imageCopy: (id: string) => Promise<Uint8Array | undefined>;
}

/** The reason why an archive's text file can't be read. `names` are paths within the archive. */
export type ArchiveError =
  | { readonly kind: 'archive-damaged' }
  | { readonly kind: 'archive-encrypted' }
  | { readonly kind: 'archive-without-text'; readonly names: readonly string[] }
  | { readonly kind: 'archive-with-several'; readonly names: readonly string[] }
  | { readonly kind: 'too-large'; readonly bytes: number };

/** Some Windows tools use backslashes as path separators. */
const getEntryPath = ({ filename }: FileEntry): string => filename.replaceAll('\\', '/');

/** Opens an archive in which 1 to `maxTexts` files match `textNamePattern`. Another tool may have repacked it. */
export async function openImageArchive(
  file: Blob,
  textNamePattern: RegExp,
  maxTexts: number,
): Promise<Result<ImageArchive, ArchiveError>> {
  const allEntries = await listZipFiles(file).catch(() => null);
  if (allEntries === null) return failed({ kind: 'archive-damaged' });
  // Skip the hidden `._` file that macOS adds for each real file.
  const entries = allEntries.filter((entry) => !/(^|\/)\._/.test(getEntryPath(entry)));
  if (entries.some(({ encrypted }) => encrypted)) return failed({ kind: 'archive-encrypted' });
  const textEntries = entries.filter((entry) => textNamePattern.test(getEntryPath(entry)));
  if (textEntries.length === 0) return failed({ kind: 'archive-without-text', names: entries.map(getEntryPath) });
  if (textEntries.length > maxTexts) {
    return failed({ kind: 'archive-with-several', names: textEntries.map(getEntryPath) });
  }
  const textBytes = textEntries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0);
  if (textBytes > MAX_BACKUP_BYTES) return failed({ kind: 'too-large', bytes: textBytes });
  const texts: File[] = [];
  for (const entry of textEntries) {
    // A backup has a checksum for each line, so a damaged line doesn't have to fail the whole file.
    const blob = await readEntry(entry, MAX_BACKUP_BYTES, entry.filename.endsWith('.txt'));
    if (blob === undefined) return failed({ kind: 'archive-damaged' });
    texts.push(new File([blob], getEntryPath(entry).replace(/.*\//, '')));
  }
  // An image's file name is its ID plus an extension. It can be in any folder.
  const imageEntriesById = new Map(
    entries.flatMap((entry) => {
      const id = /(?:^|\/)([0-9a-f]{32})\.\w+$/.exec(getEntryPath(entry))?.[1];
      return id === undefined ? [] : [[id, entry] as const];
    }),
  );
  const readImageEntry = async (id: string, checksCrc: boolean): Promise<Uint8Array | undefined> => {
    const imageEntry = imageEntriesById.get(id);
    const blob = imageEntry && (await readEntry(imageEntry, MAX_IMAGE_BYTES, checksCrc));
    return blob && new Uint8Array(await blob.arrayBuffer());
  };
  return ok({
    texts,
    sizes: new Map(Array.from(imageEntriesById, ([id, { uncompressedSize }]) => [id, uncompressedSize])),
    image: async (id) => {
      const bytes = await readImageEntry(id, false);
      const image = bytes && (await parseImageFile(bytes));
      return image?.ok && image.value.id === id ? image.value : undefined;
    },
    imageCopy: (id) => readImageEntry(id, true),
  });
}

/**
 * Returns `undefined` if the entry is too large or damaged. Reading stops at the entry's declared size, which guards
 * against ZIP bombs.
 */
async function readEntry(entry: FileEntry, maxBytes: number, checksCrc: boolean): Promise<Blob | undefined> {
  if (entry.uncompressedSize > maxBytes) return undefined;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let bytesRead = 0;
  const write = (chunk: Uint8Array<ArrayBuffer>): void => {
    bytesRead += chunk.length;
    if (bytesRead > entry.uncompressedSize) throw new RangeError('The entry is longer than it says.');
    chunks.push(chunk);
  };
  return entry.getData(new WritableStream({ write }), { checkCrc32: checksCrc }).then(
    () => new Blob(chunks),
    () => undefined,
  );
}
