import type { BackupService } from '#services/backup/backup-service.ts';
import type { ContentService } from '#services/content/content-service.ts';
import { systemClock } from '#services/device/clock.ts';
import { createBackupService } from '#services/backup/log-backup.ts';
import { createSnapshotService } from '#services/snapshots/log-snapshots.ts';
import { openSnapshotCache } from '#services/snapshots/snapshot-cache.ts';
import type { SnapshotService } from '#services/snapshots/snapshot-service.ts';
import { storageName } from '#services/device/storage-names.ts';
import { moveOldTextsToLog } from '#services/study/old-texts.ts';
import type { ProgressStore } from '#storage/progress-store.ts';

interface BackupServices {
  readonly backup: BackupService;
  readonly snapshots: SnapshotService;
}

/**
 * Creates the services that save backups and copies of this device's log. `finishWriting` writes what the learner has
 * done so far to the log.
 */
export function openBackup(
  progress: ProgressStore,
  content: ContentService,
  finishWriting: () => Promise<unknown>,
): BackupServices {
  const plain = createBackupService({
    progress,
    content,
    clock: systemClock,
    restoreInWorker: async (file, onProgress) => {
      const { restoreInWorker } = await import('#services/backup/worker-restore.ts');
      const names = { database: storageName('database'), channel: storageName('channel') };
      return restoreInWorker({ file, ...names }, onProgress);
    },
  });
  const exportBackup: BackupService['exportBackup'] = async () => {
    await finishWriting();
    await moveOldTextsToLog({ progress, clock: systemClock });
    return plain.exportBackup();
  };
  const snapshots = createSnapshotService({
    progress,
    backup: { exportBackup },
    clock: systemClock,
    openCache: openSnapshotCache,
  });
  const restore: BackupService['restore'] = async (...asked) => {
    await snapshots.take('restore');
    return plain.restore(...asked);
  };
  return { backup: { ...plain, exportBackup, restore }, snapshots };
}
