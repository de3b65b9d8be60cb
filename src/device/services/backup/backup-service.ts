import type { Result } from '#base/result.ts';
import type { BackupSummary } from '#device/storage/backup-text.ts';
import type { RestoreError, RestoreReport } from '#device/storage/restore-backup.ts';

export type { BackupSummary } from '#device/storage/backup-text.ts';
export type { RestoreReport } from '#device/storage/restore-backup.ts';

/** Why a backup cannot be saved or restored. */
export type BackupError = RestoreError;

/** Saves and restores backups. A restore is a merge, so it never overwrites anything. */
export interface BackupService {
  /** The text has a header line, followed by one line for each event. */
  readonly exportBackup: () => Promise<
    Result<{ readonly name: string; readonly text: string; readonly events: number }, BackupError>
  >;
  /** Reads what a file says about itself, so that the learner can be asked before a restore. */
  readonly describe: (file: Blob | string) => Promise<Result<BackupSummary, BackupError>>;
  /**
   * Merges every valid event of a backup, and returns the lines that are not valid. A file that is not a backup changes
   * nothing. `onProgress` is called with the fraction that is done, 0 to 1.
   */
  readonly restore: (
    file: Blob | string,
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<RestoreReport, BackupError>>;
}
