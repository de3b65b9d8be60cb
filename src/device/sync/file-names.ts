import { failed, ok, type Result } from '#base/result.ts';
import type { RemoteFile } from './remote.ts';

/** The name of a file says which key opens it and which device writes it, as in `1f0c9a7e-k3x9w2-4.bin`. */
export interface SyncFileName {
  readonly keyId: string;
  readonly device: string;
  /** Counts the files of the device, from 1. */
  readonly number: number;
}

export const formatSyncFileName = ({ keyId, device, number }: SyncFileName): string =>
  `${keyId}-${device}-${number}.bin`;

/** Returns `null` for a file that somebody else has put into the folder. */
export function parseSyncFileName(name: string): SyncFileName | null {
  const { keyId, device, number } =
    /^(?<keyId>[0-9a-f]{8})-(?<device>[0-9a-z]{1,40})-(?<number>[1-9]\d{0,8})\.bin$/.exec(name)?.groups ?? {};
  return keyId === undefined || device === undefined ? null : { keyId, device, number: Number(number) };
}

/** Separates the files that this key opens from those of other keys. If there are only others, the key is wrong. */
export function partitionFilesByKey(
  listed: readonly RemoteFile[],
  keyId: string,
): Result<
  { readonly ours: readonly RemoteFile[]; readonly others: readonly RemoteFile[] },
  { readonly kind: 'wrong-key' }
> {
  const keyOf = ({ name }: RemoteFile): string | undefined => parseSyncFileName(name)?.keyId;
  const ours = listed.filter((file) => keyOf(file) === keyId);
  const others = listed.filter((file) => (keyOf(file) ?? keyId) !== keyId);
  return ours.length === 0 && others.length > 0 ? failed({ kind: 'wrong-key' }) : ok({ ours, others });
}
