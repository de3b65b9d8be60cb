/** Reads single entries of an Anki package straight from its file, so that the package never sits in memory. */
import { BlobReader, configure, type FileEntry, ZipReader } from '@zip.js/zip.js/lib/zip-core-native.js';
import { Decompress } from 'fzstd';
import { MAX_COLLECTION_BYTES } from '#study/card-files/limits.ts';
import { getBytesFields, parseProtobufFields, getNumberField, getStringField } from './protobuf.ts';

configure({ useWebWorkers: false });

export type PackageError =
  | 'notPackage'
  | 'damagedPackage'
  | 'newerPackage'
  | 'packageTooLarge'
  | 'collectionTooLarge'
  | 'unreadable';

/** Ends the reading of a package, for a reason that the learner is told. */
export class PackageReadError extends Error {
  readonly reason: PackageError;

  constructor(reason: PackageError) {
    super(reason);
    this.reason = reason;
  }
}

export interface PackageArchive {
  /** The SQLite database. */
  readonly collection: () => Promise<Uint8Array>;
  /** Resolves with `undefined` if the package has no such picture or sound, and with `null` if it is too large. */
  readonly medium: (name: string, mostBytes: number) => Promise<Uint8Array | null | undefined>;
}

/** By generation. A package of a later one also holds a placeholder under the first name, for old versions of Anki. */
const DATABASES = ['collection.anki2', 'collection.anki21', 'collection.anki21b'];
const LARGEST_LIST_BYTES = 50_000_000;

export async function openArchive(file: Blob): Promise<PackageArchive> {
  const listed = await new ZipReader(new BlobReader(file)).getEntries();
  const entries = new Map(listed.flatMap((entry) => (entry.directory ? [] : [[entry.filename, entry] as const])));
  const meta = entries.get('meta');
  const list = entries.get('media');
  const declared = meta && getNumberField(parseProtobufFields((await read(meta, false, 1000)) ?? new Uint8Array()), 1);
  const generation = declared || DATABASES.findLastIndex((name) => entries.has(name)) + 1;
  if (!DATABASES.some((name) => entries.has(name))) throw new PackageReadError('notPackage');
  if (generation > DATABASES.length) throw new PackageReadError('newerPackage');
  const database = entries.get(DATABASES[generation - 1] ?? '');
  if (database === undefined) throw new PackageReadError('damagedPackage');
  const hasZstd = generation === 3;
  const names = mediaNames(list && (await read(list, hasZstd, LARGEST_LIST_BYTES)), hasZstd);
  return {
    collection: async () => {
      const bytes = await read(database, hasZstd, MAX_COLLECTION_BYTES);
      if (bytes === null) throw new PackageReadError('collectionTooLarge');
      return bytes;
    },
    medium: async (name, mostBytes) => {
      const entry = entries.get(names.get(name.normalize()) ?? '');
      return entry && read(entry, hasZstd, mostBytes);
    },
  };
}

/** The entry of each picture and sound, by the name that the notes use. */
function mediaNames(list: Uint8Array | null | undefined, isProtobuf: boolean): ReadonlyMap<string, string> {
  if (!list?.length) return new Map();
  const pairs = isProtobuf
    ? getBytesFields(parseProtobufFields(list), 1).map(
        (entry, index) => [String(index), getStringField(parseProtobufFields(entry), 1)] as const,
      )
    : Object.entries(JSON.parse(new TextDecoder().decode(list)) as Record<string, string>);
  return new Map(pairs.map(([entry, name]) => [name.normalize(), entry]));
}

/** Resolves with `null` as soon as the entry turns out to have more than `mostBytes`, whatever the archive says. */
async function read(entry: FileEntry, hasZstd: boolean, mostBytes: number): Promise<Uint8Array | null> {
  if (!hasZstd && entry.uncompressedSize > mostBytes) return null;
  const chunks: Uint8Array[] = [];
  let length = 0;
  const take = (chunk: Uint8Array): void => {
    length += chunk.length;
    if (length > mostBytes) throw new RangeError('The entry is too large.');
    chunks.push(chunk);
  };
  const zstd = hasZstd && entry.uncompressedSize > 0 ? new Decompress(take) : undefined;
  try {
    const sink = new WritableStream<Uint8Array>({ write: (chunk) => (zstd ? zstd.push(chunk) : take(chunk)) });
    await entry.getData(sink, { checkCrc32: true });
    zstd?.push(new Uint8Array(), true);
  } catch (error) {
    if (length > mostBytes) return null;
    throw error;
  }
  const whole = new Uint8Array(length);
  chunks.reduce((at, chunk) => (whole.set(chunk, at), at + chunk.length), 0);
  return whole;
}
