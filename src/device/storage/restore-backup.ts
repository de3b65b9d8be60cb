/**
 * Restores a backup: merges every valid event into the log, and returns the other lines, each with the reason why it
 * was left out.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { readBackupText, type BackupFileError } from './backup-file.ts';
import { parseBackup, type SkippedBackupLine } from './backup-text.ts';
import { validateEvent } from './event-schema.ts';
import type { MergeReport, ProgressStore, StorageError } from './progress-store.ts';

export interface RestoreReport extends MergeReport {
  /** The lines that were left out, in the order of the file. */
  readonly leftOut: readonly SkippedBackupLine[];
  /** How many events are missing because the end of the file was cut off. */
  readonly missing: number;
}

export type RestoreError = BackupFileError | StorageError;

/** Reading takes the progress, which goes from 0 to 1, this far. Merging does the rest. */
const READING_ENDS_AT = 0.5;

export async function restoreBackup(
  store: Pick<ProgressStore, 'merge'>,
  file: Blob | string,
  onProgress: (fraction: number) => void,
): Promise<Result<RestoreReport, RestoreError>> {
  const text = await readBackupText(file);
  if (!text.ok) return text;
  const backup = await parseBackup(text.value, validateEvent, async (fraction) => {
    onProgress(fraction * READING_ENDS_AT);
    // Pause, so that the page can paint and respond to taps if this does not run in a worker.
    await new Promise((resolve) => void setTimeout(resolve));
  });
  if (!backup.ok) return backup;
  const { missing } = backup.value;
  let { lines, leftOut } = backup.value;
  // A merge with contradictory events changes nothing, so leave those out and merge again.
  for (;;) {
    const merged = await store.merge(
      lines.map(({ event }) => event),
      (fraction) => onProgress(READING_ENDS_AT + fraction * (1 - READING_ENDS_AT)),
    );
    if (merged.ok) {
      onProgress(1);
      return ok({ ...merged.value, leftOut, missing });
    }
    if (merged.error.kind !== 'conflict') return failed(merged.error);
    const conflicting = new Set(merged.error.ids);
    const reason = 'it contradicts another copy of the same answer or change';
    const contradictions = lines.filter(({ event }) => conflicting.has(event.id));
    lines = lines.filter(({ event }) => !conflicting.has(event.id));
    leftOut = [...leftOut, ...contradictions.map(({ line, text }) => ({ line, text, reason }))].toSorted(
      (one, other) => one.line - other.line,
    );
  }
}
