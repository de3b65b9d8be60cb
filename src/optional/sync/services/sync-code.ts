/** The sync code lets a second device join, and recovers everything after data loss. Treat it as a password. */
import { computeChecksum } from '#base/checksum.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { fromBase64, toBase64 } from '#device/storage/encoding/base64.ts';
import type { Pairing, RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { checkRemoteAccess } from './access-fields.ts';

/**
 * Version 2 is only used for a bucket with a folder. An app that only supports version 1 would ignore the folder and
 * sync outside it, so the higher version makes that app ask for an update instead.
 */
const MAX_CODE_VERSION = 2;

export type SyncCodeError = 'not-a-code' | 'damaged' | 'newer' | 'insecure';

export const generateSyncKey = (): string => toBase64(crypto.getRandomValues(new Uint8Array(32)));

/**
 * Returns `QUORUM<version>.<base64 body>.<checksum>`. The body's fields are separated by spaces and have no names, to
 * keep the QR code simple enough for a phone's camera.
 */
export function encodeSyncCode({ key, access }: Pairing): string {
  const folder = access.kind === 's3' && access.folder !== undefined ? [access.folder] : [];
  const accessFields =
    access.kind === 's3'
      ? [access.address, access.region, access.accessKeyId, access.secret, ...folder]
      : [access.api, access.repository, access.token];
  const body = toBase64(new TextEncoder().encode([key, access.kind, ...accessFields].join(' '))).replaceAll('=', '');
  return `QUORUM${folder.length > 0 ? 2 : 1}.${body}.${computeChecksum(body)}`;
}

/** Accepts a code that's split across lines or surrounded by other text, as it is in the file that the app saves. */
export function decodeSyncCode(text: string): Result<Pairing, SyncCodeError> {
  // Whitespace, zero-width spaces and soft hyphens are removed before matching.
  const match = /QUORUM(?<version>\d+)\.(?<body>[\w+/]*)(?:\.(?<checksum>[0-9a-z]{11}))?/.exec(
    text.replace(/[\s\u200b\u00ad]/g, ''),
  );
  if (match === null) return failed('not-a-code');
  const { version, body = '', checksum } = match.groups ?? {};
  if (Number(version) > MAX_CODE_VERSION) return failed('newer');
  const bytes = checksum === computeChecksum(body) ? fromBase64(body) : null;
  const [key = '', ...accessFields] = new TextDecoder().decode(bytes ?? new Uint8Array()).split(' ');
  const access = parseAccessFields(accessFields);
  // A wrong checksum leaves the body empty, so it fails here too. A key is 32 bytes long.
  if (access === null || fromBase64(key)?.length !== 32) return failed('damaged');
  const errors = checkRemoteAccess(access);
  if (errors.length > 0) return failed(errors.some(({ kind }) => kind === 'insecure') ? 'insecure' : 'damaged');
  return ok({ key, access });
}

function parseAccessFields([
  kind,
  address = '',
  regionOrRepository = '',
  keyIdOrToken = '',
  secret = '',
  folder,
]: readonly string[]): RemoteAccess | null {
  if (kind === 's3') {
    return { kind, address, region: regionOrRepository, accessKeyId: keyIdOrToken, secret, ...(folder && { folder }) };
  }
  return kind === 'github' || kind === 'gitea'
    ? { kind, api: address, repository: regionOrRepository, token: keyIdOrToken }
    : null;
}
