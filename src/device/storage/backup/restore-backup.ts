/**
 * Restores a backup by merging every valid event into the log. The remaining lines are returned, each with the reason
 * why it was skipped.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { readBackupText, type BackupFileError } from './backup-file.ts';
import { parseBackup, type SkippedBackupLine } from './backup-text.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
import type { MergeReport, ProgressStore, StorageError } from '#device/storage/progress-store.ts';

export interface RestoreReport extends MergeReport {
  /** The skipped lines, in file order. */
  readonly leftOut: readonly SkippedBackupLine[];
  /** The number of events that are missing because the file was truncated. */
  readonly missing: number;
}

export type RestoreError = BackupFileError | StorageError;

/** The overall progress, from 0 to 1, at the end of the read phase. Merging takes up the rest. */
const PROGRESS_AFTER_READ = 0.5;

export async function restoreBackup(
  store: Pick<ProgressStore, 'merge'>,
  file: Blob | string,
  onProgress: (fraction: number) => void,
): Promise<Result<RestoreReport, RestoreError>> {
  const fileText = await readBackupText(file);
  if (!fileText.ok) return fileText;
  const backup = await parseBackup(fileText.value, validateEvent, async (fraction) => {
    onProgress(fraction * PROGRESS_AFTER_READ);
    // Yield, so that the page can paint and respond to input if this isn't running in a worker.
    await new Promise((resolve) => void setTimeout(resolve));
  });
  if (!backup.ok) return backup;
  const { missing } = backup.value;
  let { lines, leftOut } = backup.value;
  // A merge with conflicting events changes nothing, so drop those events and try again.
  for (;;) {
    const mergeResult = await store.merge(
      lines.map(({ event }) => event),
      (fraction) => onProgress(PROGRESS_AFTER_READ + fraction * (1 - PROGRESS_AFTER_READ)),
    );
    if (mergeResult.ok) {
      onProgress(1);
      return ok({ ...mergeResult.value, leftOut, missing });
    }
    if (mergeResult.error.kind !== 'conflict') return failed(mergeResult.error);
    const conflictingIds = new Set(mergeResult.error.ids);
    const reason = 'it contradicts another copy of the same answer or change';
    const conflictingLines = lines.filter(({ event }) => conflictingIds.has(event.id));
    lines = lines.filter(({ event }) => !conflictingIds.has(event.id));
    leftOut = [...leftOut, ...conflictingLines.map(({ line, text }) => ({ line, text, reason }))].toSorted(
      (a, b) => a.line - b.line,
    );
  }
}
