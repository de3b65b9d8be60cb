/** Reads individual entries of an Anki package directly from its file, so the whole package is never in memory. */
import type { FileEntry } from '@zip.js/zip.js/lib/zip-core-native.js';
import { Decompress } from 'fzstd';
import { listZipFiles } from '#device/storage/encoding/zip-entries.ts';
import { MAX_COLLECTION_BYTES } from '#optional/card-files/rules/limits.ts';
import { getBytesFields, getNumberField, getStringField } from './protobuf.ts';

/**
 * `notPackage` means that the ZIP file has no Anki database, `newerPackage` that its format is too new for us, and
 * `unreadable` that the browser couldn't read the file.
 */
export type PackageError =
  | 'notPackage'
  | 'damagedPackage'
  | 'newerPackage'
  | 'packageTooLarge'
  | 'collectionTooLarge'
  | 'unreadable';

/** Aborts reading a package. The `reason` is reported to the learner. */
export class PackageReadError extends Error {
  readonly reason: PackageError;

  constructor(reason: PackageError) {
    super(reason);
    this.reason = reason;
  }
}

export interface PackageArchive {
  /** Reads the bytes of the SQLite database. Throws a `PackageReadError` if it's too large. */
  readonly readDatabaseBytes: () => Promise<Uint8Array>;
  /** Reads an image or sound. Resolves to `undefined` if the package doesn't have it, or `null` if it's too large. */
  readonly readMediaFile: (name: string, maxBytes: number) => Promise<Uint8Array | null | undefined>;
}

/**
 * The database's file name in each generation of the format, oldest first. Later generations also include a placeholder
 * under the first name, for old versions of Anki.
 */
const DATABASE_NAMES = ['collection.anki2', 'collection.anki21', 'collection.anki21b'];
const MAX_MEDIA_LIST_BYTES = 50_000_000;

export async function openArchive(file: Blob): Promise<PackageArchive> {
  const entries = new Map((await listZipFiles(file)).map((entry) => [entry.filename, entry]));
  const metaEntry = entries.get('meta');
  const mediaListEntry = entries.get('media');
  // Generations count from 1. Field 1 of the `meta` entry declares it, and otherwise the newest database name decides.
  const declaredGeneration =
    metaEntry && getNumberField((await readEntry(metaEntry, false, 1000)) ?? new Uint8Array(), 1);
  const generation = declaredGeneration || DATABASE_NAMES.findLastIndex((name) => entries.has(name)) + 1;
  if (!DATABASE_NAMES.some((name) => entries.has(name))) throw new PackageReadError('notPackage');
  if (generation > DATABASE_NAMES.length) throw new PackageReadError('newerPackage');
  const databaseEntry = entries.get(DATABASE_NAMES[generation - 1] ?? '');
  if (databaseEntry === undefined) throw new PackageReadError('damagedPackage');
  // Generation 3 compresses its entries with zstd, and its media list is protobuf instead of JSON.
  const hasZstd = generation === 3;
  const entryNamesByMediaName = parseMediaList(
    mediaListEntry && (await readEntry(mediaListEntry, hasZstd, MAX_MEDIA_LIST_BYTES)),
    hasZstd,
  );
  return {
    readDatabaseBytes: async () => {
      const bytes = await readEntry(databaseEntry, hasZstd, MAX_COLLECTION_BYTES);
      if (bytes === null) throw new PackageReadError('collectionTooLarge');
      return bytes;
    },
    readMediaFile: async (name, maxBytes) => {
      const entry = entries.get(entryNamesByMediaName.get(name.normalize()) ?? '');
      return entry && readEntry(entry, hasZstd, maxBytes);
    },
  };
}

/** Maps the name that notes use for each image or sound to the name of its ZIP entry. */
function parseMediaList(list: Uint8Array | null | undefined, isProtobuf: boolean): ReadonlyMap<string, string> {
  if (!list?.length) return new Map();
  // Entries are named "0", "1" and so on. The protobuf list has one message per entry, with the media name in field 1.
  const pairs = isProtobuf
    ? getBytesFields(list, 1).map((message, index) => [String(index), getStringField(message, 1)] as const)
    : Object.entries(JSON.parse(new TextDecoder().decode(list)) as Record<string, string>);
  return new Map(pairs.map(([entryName, name]) => [name.normalize(), entryName]));
}

/** Resolves to `null` as soon as the entry exceeds `maxBytes`, whatever size the archive claims it has. */
async function readEntry(entry: FileEntry, hasZstd: boolean, maxBytes: number): Promise<Uint8Array | null> {
  if (!hasZstd && entry.uncompressedSize > maxBytes) return null;
  const chunks: Uint8Array[] = [];
  let length = 0;
  const addChunk = (chunk: Uint8Array): void => {
    length += chunk.length;
    if (length > maxBytes) throw new RangeError('The entry is too large.');
    chunks.push(chunk);
  };
  const decompressor = hasZstd && entry.uncompressedSize > 0 ? new Decompress(addChunk) : undefined;
  try {
    const sink = new WritableStream<Uint8Array>({
      write: (chunk) => (decompressor ? decompressor.push(chunk) : addChunk(chunk)),
    });
    await entry.getData(sink, { checkCrc32: true });
    decompressor?.push(new Uint8Array(), true);
  } catch (error) {
    if (length > maxBytes) return null;
    throw error;
  }
  const bytes = new Uint8Array(length);
  // Copy the chunks into one array, end to end.
  chunks.reduce((offset, chunk) => (bytes.set(chunk, offset), offset + chunk.length), 0);
  return bytes;
}
