/**
 * A ZIP file with one text, which is a backup or a file of cards, and the images that it names. Both directions hold one
 * image in memory at a time, and leave it to the browser to keep a large file on its disk.
 */
import {
  BlobReader,
  BlobWriter,
  configure,
  type Entry,
  type FileEntry,
  Uint8ArrayReader,
  ZipReader,
  ZipWriter,
} from '@zip.js/zip.js/lib/zip-core-native.js';
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { MAX_BACKUP_BYTES } from '#study/progress/log/log-limits.ts';
import { type CardImage, imageFileName, parseImageFile } from './image-file.ts';
import type { ImageSizes } from './image-store.ts';

configure({ useWebWorkers: false });

const FOLDER = 'pictures/';

/** `text` is asked for last, so that it can use the names of the images' files. */
export async function writeImageArchive(
  images: AsyncIterable<CardImage>,
  name: string,
  text: (fileNames: ReadonlyMap<string, string>) => string,
): Promise<Blob> {
  // Images are compressed already.
  const zip = new ZipWriter(new BlobWriter('application/zip'), { level: 0 });
  const fileNames = new Map<string, string>();
  for await (const image of images) {
    fileNames.set(image.id, imageFileName(image));
    await zip.add(FOLDER + imageFileName(image), new Uint8ArrayReader(image.bytes));
  }
  await zip.add(name, new BlobReader(new Blob([text(fileNames)])));
  return zip.close();
}

export interface ImageArchive {
  readonly text: File;
  readonly sizes: ImageSizes;
  /** Resolves with `undefined` if the archive does not have the image, or if it is damaged. */
  readonly image: (id: string) => Promise<CardImage | undefined>;
}

/** Why the text of an archive cannot be had. The names are those of files in it, with their folders. */
export type ArchiveError =
  | { readonly kind: 'archive-damaged' }
  | { readonly kind: 'archive-encrypted' }
  | { readonly kind: 'archive-without-text'; readonly names: readonly string[] }
  | { readonly kind: 'archive-with-several'; readonly names: readonly string[] }
  | { readonly kind: 'too-large'; readonly bytes: number };

/** Some tools on Windows separate folders by backslashes. */
const pathOf = ({ filename }: Entry): string => filename.replaceAll('\\', '/');

/** Opens the one text whose name matches. Tools may have packed the archive again. */
export async function openImageArchive(file: Blob, textName: RegExp): Promise<Result<ImageArchive, ArchiveError>> {
  const listed = await new ZipReader(new BlobReader(file)).getEntries().catch(() => null);
  if (listed === null) return failed({ kind: 'archive-damaged' });
  // macOS adds a hidden file for each real one.
  const entries = listed.filter((entry): entry is FileEntry => !entry.directory && !/(^|\/)\._/.test(pathOf(entry)));
  if (entries.some(({ encrypted }) => encrypted)) return failed({ kind: 'archive-encrypted' });
  const texts = entries.filter((one) => textName.test(pathOf(one)));
  const [entry] = texts;
  if (entry === undefined) return failed({ kind: 'archive-without-text', names: entries.map(pathOf) });
  if (texts.length > 1) return failed({ kind: 'archive-with-several', names: texts.map(pathOf) });
  if (entry.uncompressedSize > MAX_BACKUP_BYTES) {
    return failed({ kind: 'too-large', bytes: entry.uncompressedSize });
  }
  const text = await read(entry, MAX_BACKUP_BYTES);
  if (text === undefined) return failed({ kind: 'archive-damaged' });
  const images = new Map(
    entries.flatMap((image) => {
      const id = /(?:^|\/)([0-9a-f]{32})\.\w+$/.exec(pathOf(image))?.[1];
      return id === undefined ? [] : [[id, image] as const];
    }),
  );
  return ok({
    text: new File([text], pathOf(entry).replace(/.*\//, '')),
    sizes: new Map(Array.from(images, ([id, { uncompressedSize }]) => [id, uncompressedSize])),
    image: async (id) => {
      const wanted = images.get(id);
      const blob = wanted && (await read(wanted, MAX_IMAGE_BYTES));
      const image = blob && (await parseImageFile(new Uint8Array(await blob.arrayBuffer())));
      return image?.ok && image.value.id === id ? image.value : undefined;
    },
  });
}

/** Stops at the size that the entry claims to have, so a small file cannot unpack into an endless one. */
async function read(entry: FileEntry, mostBytes: number): Promise<Blob | undefined> {
  if (entry.uncompressedSize > mostBytes) return undefined;
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  const write = (chunk: Uint8Array<ArrayBuffer>): void => {
    length += chunk.length;
    if (length > entry.uncompressedSize) throw new RangeError('The entry is longer than it says.');
    chunks.push(chunk);
  };
  // An image is checked by its hash, and a backup has a checksum for each line, so a damaged line costs only itself.
  return entry.getData(new WritableStream({ write }), { checkCrc32: entry.filename.endsWith('.txt') }).then(
    () => new Blob(chunks),
    () => undefined,
  );
}
