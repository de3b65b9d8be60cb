import type { Result } from '#base/result.ts';
import type { BackupOverview } from '#device/storage/backup/backup-text.ts';
import type { RestoreError, RestoreReport } from '#device/storage/backup/restore-backup.ts';

export interface BackupSummary extends BackupOverview {
  /** The number of completed sections, or 0 if the course isn't available. */
  readonly sections: number;
}

/** The reason why a backup couldn't be saved or restored. */
export type BackupError = RestoreError;

/** Saves and restores backups. A restore is a merge, so it never overwrites anything. */
export interface BackupService {
  /** The text is a header line followed by one line per event. `events` is the number of events. */
  readonly exportBackup: () => Promise<
    Result<{ readonly name: string; readonly text: string; readonly events: number }, BackupError>
  >;
  /** Reads a backup's summary without restoring it, so that the learner can confirm the restore first. */
  readonly describe: (file: Blob | string) => Promise<Result<BackupSummary, BackupError>>;
  /**
   * Merges every valid event from a backup, and reports the invalid lines. Nothing changes if the file isn't a backup.
   * `onProgress` receives the fraction completed, from 0 to 1.
   */
  readonly restore: (
    file: Blob | string,
    onProgress?: (fraction: number) => void,
  ) => Promise<Result<RestoreReport, BackupError>>;
}
