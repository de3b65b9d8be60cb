import type { Result } from '#base/result.ts';
import { failed, ok } from '#base/result.ts';
import { readBackupText } from '#device/storage/backup/backup-file.ts';
import { summariseBackup, serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { isInterrupted } from '#device/page-freeze/interruptible.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { RestoreError, RestoreReport } from '#device/storage/backup/restore-backup.ts';
import type { BackupService } from './backup-service.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Clock } from '#device/services/browser/clock.ts';

export interface BackupDependencies {
  readonly progress: ProgressStore;
  readonly clock: Clock;
  /** Supplies the course's name and sections. Without it, the backup is still saved, but doesn't name a course. */
  readonly content?: Pick<ContentService, 'track'>;
  /** Restores a backup in a worker. Resolves with `null` if the worker fails, and the restore then runs here. */
  readonly restoreInWorker?: (
    file: Blob | string,
    onProgress: (fraction: number) => void,
  ) => Promise<Result<RestoreReport, RestoreError> | null>;
}

/** Creates the service that backs up and restores a progress store's event log. */
export function createBackupService({ progress, clock, content, restoreInWorker }: BackupDependencies): BackupService {
  return {
    exportBackup: async () => {
      const [log, summary] = await Promise.all([progress.events(), progress.summary()]);
      if (!log.ok) return log;
      if (!summary.ok) return summary;
      const { at: nowMs, offset: utcOffsetMinutes } = clock.now();
      const localDate = new Date(nowMs + utcOffsetMinutes * 60_000).toISOString().slice(0, 10);
      const course = await content?.track().catch(nullIfUnavailable);
      const text = serialiseBackup(log.value, summary.value.device, nowMs, course ?? undefined);
      const baseName = course ? `quorum-${course.id}` : 'quorum';
      return ok({ name: `${baseName}-${localDate}.jsonl`, text, events: log.value.length });
    },
    describe: async (file) => {
      const text = await readBackupText(file);
      if (!text.ok) return text;
      const overview = summariseBackup(text.value);
      if (!overview.ok) return overview;
      // The count is only for a message, so a backup still works if the course or this code can't be loaded.
      const course = await content?.track().catch(nullIfUnavailable);
      const counter = course && (await import('./completed-sections.ts').catch(() => null));
      const sections = counter ? await counter.countCompletedSections(text.value, course.modules) : 0;
      return ok({ ...overview.value, sections });
    },
    restore: async (file, onProgress = () => {}) => {
      const workerResult = await restoreInWorker?.(file, onProgress);
      if (workerResult) return workerResult;
      // If the page froze during the restore, storage rejects every write, so don't spend seconds parsing the backup.
      if (isInterrupted()) return failed({ kind: 'interrupted' });
      const { restoreBackup } = await import('#device/storage/backup/restore-backup.ts');
      return restoreBackup(progress, file, onProgress);
    },
  };
}
