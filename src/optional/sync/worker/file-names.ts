import { failed, ok, type Result } from '#base/result.ts';
import type { RemoteFile } from './remote.ts';

/** A log file's name identifies its encryption key and the device that writes it, as in `1f0c9a7e-k3x9w2-4.bin`. */
export interface SyncFileName {
  readonly keyId: string;
  readonly device: string;
  /** Each device numbers its files from 1. */
  readonly number: number;
}

/** See `course-marker.ts`. */
export const MARKER_EXTENSION = '.course';

export const formatSyncFileName = ({ keyId, device, number }: SyncFileName): string =>
  `${keyId}-${device}-${number}.bin`;

/** Returns `null` if the name isn't a log file's, such as for a file that someone else put in the folder. */
export function parseSyncFileName(name: string): SyncFileName | null {
  const { keyId, device, number } =
    /^(?<keyId>[0-9a-f]{8})-(?<device>[0-9a-z]{1,40})-(?<number>[1-9]\d{0,8})\.bin$/.exec(name)?.groups ?? {};
  return keyId === undefined || device === undefined ? null : { keyId, device, number: Number(number) };
}

/**
 * Splits the log files into those for this key (`ours`) and those for other keys (`others`), and ignores all other
 * files, including those of an abandoned setup. Fails with `wrong-key` if only other keys have log files,
 * or if only other keys have synced, which leaves a course marker even when the log is empty.
 */
export function partitionFilesByKey(
  remoteFiles: readonly RemoteFile[],
  keyId: string,
): Result<
  { readonly ours: readonly RemoteFile[]; readonly others: readonly RemoteFile[] },
  { readonly kind: 'wrong-key' }
> {
  const getKeyId = ({ name }: RemoteFile): string | undefined => parseSyncFileName(name)?.keyId;
  const ours = remoteFiles.filter((file) => getKeyId(file) === keyId);
  // Log files, course markers and image bundles all start with their key's ID.
  const usedKeyIds = new Set(
    remoteFiles.filter((file) => !isEmptyFirstFile(file)).map(({ name }) => name.split('-')[0]),
  );
  const others = remoteFiles.filter((file) => (getKeyId(file) ?? keyId) !== keyId && usedKeyIds.has(getKeyId(file)));
  const isMarkedByOthers = !usedKeyIds.has(keyId) && remoteFiles.some(({ name }) => name.endsWith(MARKER_EXTENSION));
  return ours.length === 0 && (others.length > 0 || isMarkedByOthers)
    ? failed({ kind: 'wrong-key' })
    : ok({ ours, others });
}

/** An empty text is sealed into 53 bytes, or a few more with another gzip encoder. No event fits in that. */
const MIN_EMPTY_FILE_BYTES = 53;
const MAX_EMPTY_FILE_BYTES = 64;

/**
 * Up to version 2.1.0, the connection test wrote such a file before its key was saved. If a key has no other file, not
 * even a course marker, then it has never finished a sync and has no data.
 */
const isEmptyFirstFile = ({ name, bytes }: RemoteFile): boolean =>
  parseSyncFileName(name)?.number === 1 && bytes >= MIN_EMPTY_FILE_BYTES && bytes <= MAX_EMPTY_FILE_BYTES;
