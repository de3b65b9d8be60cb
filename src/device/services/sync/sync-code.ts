/** The code that a second device joins with, and that brings everything back after a loss. It is a password. */
import { computeChecksum } from '#base/checksum.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { fromBase64, toBase64 } from '#device/sync/base64.ts';
import type { Pairing, RemoteAccess } from '#device/sync/pairing.ts';
import { checkRemoteAccess } from './access-fields.ts';

/**
 * Only the code of a bucket with a folder has version 2. An app that knows only version 1 would overlook the folder and
 * sync beside it, whereas now it asks for an update.
 */
const NEWEST_VERSION = 2;

export type SyncCodeError = 'not-a-code' | 'damaged' | 'newer' | 'insecure';

export const generateSyncKey = (): string => toBase64(crypto.getRandomValues(new Uint8Array(32)));

/** A list without names keeps the QR code coarse enough for a phone's camera. */
export function encodeSyncCode({ key, access }: Pairing): string {
  const folder = access.kind === 's3' && access.folder !== undefined ? [access.folder] : [];
  const rest =
    access.kind === 's3'
      ? [access.address, access.region, access.accessKeyId, access.secret, ...folder]
      : [access.api, access.repository, access.token];
  const body = toBase64(new TextEncoder().encode([key, access.kind, ...rest].join(' '))).replaceAll('=', '');
  return `QUORUM${folder.length > 0 ? 2 : 1}.${body}.${computeChecksum(body)}`;
}

/** The code may be broken into lines, and may stand among other text, as in the file that the app saves. */
export function decodeSyncCode(text: string): Result<Pairing, SyncCodeError> {
  const found = /QUORUM(?<version>\d+)\.(?<body>[\w+/]*)(?:\.(?<checksum>[0-9a-z]{11}))?/.exec(
    text.replace(/[\s\u200b\u00ad]/g, ''),
  );
  if (found === null) return failed('not-a-code');
  const { version, body = '', checksum } = found.groups ?? {};
  if (Number(version) > NEWEST_VERSION) return failed('newer');
  const bytes = checksum === computeChecksum(body) ? fromBase64(body) : null;
  const [key = '', ...rest] = new TextDecoder().decode(bytes ?? new Uint8Array()).split(' ');
  const access = accessOf(rest);
  if (access === null || fromBase64(key)?.length !== 32) return failed('damaged');
  const errors = checkRemoteAccess(access);
  if (errors.length > 0) return failed(errors.some(({ kind }) => kind === 'insecure') ? 'insecure' : 'damaged');
  return ok({ key, access });
}

function accessOf([
  kind,
  address = '',
  second = '',
  third = '',
  secret = '',
  folder,
]: readonly string[]): RemoteAccess | null {
  if (kind === 's3') return { kind, address, region: second, accessKeyId: third, secret, ...(folder && { folder }) };
  return kind === 'github' || kind === 'gitea' ? { kind, api: address, repository: second, token: third } : null;
}
