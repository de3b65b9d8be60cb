/** Turns a file that a learner has chosen into text. A file that cannot be a backup is refused before it is read. */
import { failed, ok, type Result } from '#base/result.ts';
import { MAX_BACKUP_BYTES, type TooManyEventsError } from '#study/progress/log/log-limits.ts';

/** Why a file cannot be read at all. */
export type BackupFileError =
  | { readonly kind: 'not-a-backup'; readonly reason: string }
  | { readonly kind: 'too-large'; readonly bytes: number }
  | TooManyEventsError
  /** Written by a newer version of the app, in a format that this one does not know. */
  | { readonly kind: 'newer-backup'; readonly found: number; readonly known: number }
  /** The file is gone, or may not be read. */
  | { readonly kind: 'unreadable-file' };

const FIRST_BYTES = 16_384;

/** One of these stands near the start of every backup, even if a tool has sorted its keys or one of them is damaged. */
const signOfBackup = /quorum(?:-|\\u002d)backup|"checksums"\s*:\s*"[0-9a-z]{11}[ "]/i;

export async function readBackupText(file: Blob | string): Promise<Result<string, BackupFileError>> {
  if (typeof file === 'string') return ok(file);
  if (file.size > MAX_BACKUP_BYTES) return failed({ kind: 'too-large', bytes: file.size });
  try {
    const first = new Uint8Array(await file.slice(0, FIRST_BYTES).arrayBuffer());
    const decoder = new TextDecoder(encodingOf(first));
    const reason = whyNoBackup(decoder.decode(first));
    if (reason !== null) return failed({ kind: 'not-a-backup', reason });
    return ok(decoder.decode(await file.arrayBuffer()));
  } catch (error) {
    if (error instanceof DOMException) return failed({ kind: 'unreadable-file' });
    throw error;
  }
}

/** Windows tools save UTF-16, with or without a byte order mark. A backup begins with ASCII, so one byte is then 0. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

function whyNoBackup(start: string): string | null {
  if (start.trim() === '') return 'it’s empty';
  if (start.startsWith('PK\u0003\u0004') || start.startsWith('\u001f\ufffd')) {
    return 'it’s a compressed archive, so extract it and choose the file inside';
  }
  return signOfBackup.test(start) ? null : 'its first line doesn’t say "quorum-backup"';
}
