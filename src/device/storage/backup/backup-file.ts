/**
 * Reads the text of a backup file that the learner has chosen. A file that can't be a backup is rejected before it's
 * read in full.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_BACKUP_BYTES, type TooManyEventsError } from '#study/progress/log/log-limits.ts';

/** The reason why a file can't be read at all. */
export type BackupFileError =
  | { readonly kind: 'not-a-backup'; readonly reason: string }
  | { readonly kind: 'not-utf8' }
  | { readonly kind: 'too-large'; readonly bytes: number }
  | TooManyEventsError
  /** Written by a newer version of the app. `found` is the file's format version, and `known` the newest we support. */
  | { readonly kind: 'newer-backup'; readonly found: number; readonly known: number }
  /** The file no longer exists, or the app doesn't have permission to read it. */
  | { readonly kind: 'unreadable-file' };

/** How much of the file is read to check that it's a backup. */
const SNIFF_BYTES = 16_384;

/**
 * Every backup has one of these markers near the start, even if a tool has sorted its keys or one marker is damaged.
 */
const BACKUP_MARKER_PATTERN = /quorum(?:-|\\u002d)backup|"checksums"\s*:\s*"[0-9a-z]{11}[ "]/i;

export async function readBackupText(file: Blob | string): Promise<Result<string, BackupFileError>> {
  if (typeof file === 'string') return ok(file);
  if (file.size > MAX_BACKUP_BYTES) return failed({ kind: 'too-large', bytes: file.size });
  try {
    // Invalid bytes aren't fatal, because the checksums skip a damaged line and the rest can be restored.
    const decoder = new TextDecoder();
    const firstChunk = decoder.decode(await file.slice(0, SNIFF_BYTES).arrayBuffer());
    // In UTF-16, a zero byte separates the letters of the header.
    if (firstChunk.includes('q\0u\0o\0r\0u\0m')) return failed({ kind: 'not-utf8' });
    const reason = findRejectionReason(firstChunk);
    if (reason !== null) return failed({ kind: 'not-a-backup', reason });
    return ok(decoder.decode(await file.arrayBuffer()));
  } catch (error) {
    if (error instanceof DOMException) return failed({ kind: 'unreadable-file' });
    throw error;
  }
}

/** Returns why the file can't be a backup, as part of a sentence for the learner, or `null` if it could be one. */
function findRejectionReason(firstChunk: string): string | null {
  if (firstChunk.trim() === '') return 'it’s empty';
  // The magic bytes of ZIP and gzip, after decoding as UTF-8.
  if (firstChunk.startsWith('PK\u0003\u0004') || firstChunk.startsWith('\u001f\ufffd')) {
    return 'it’s a compressed archive, so extract it and choose the file inside';
  }
  return BACKUP_MARKER_PATTERN.test(firstChunk) ? null : 'its first line doesn’t say "quorum-backup"';
}
