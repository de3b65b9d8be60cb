import type { BackupService } from '#device/services/backup/backup-service.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { systemClock } from '#device/services/browser/clock.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { createSnapshotService } from '#device/services/snapshots/log-snapshots.ts';
import { openSnapshotCache } from '#device/services/snapshots/snapshot-cache.ts';
import type { SnapshotService } from '#device/services/snapshots/snapshot-service.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { migrateLegacyTexts } from '#device/services/study/legacy-texts.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';

interface BackupServices {
  readonly backup: BackupService;
  readonly snapshots: SnapshotService;
}

/**
 * Creates the services that make backups and snapshots of this device's log. An export first calls `flushPendingWrites`
 * to flush the journal to the log, and a restore first takes a snapshot.
 */
export function openBackupServices(
  progress: ProgressStore,
  content: ContentService,
  flushPendingWrites: () => Promise<unknown>,
): BackupServices {
  const baseService = createBackupService({
    progress,
    content,
    clock: systemClock,
    restoreInWorker: async (file, onProgress) => {
      const { restoreInWorker } = await import('#device/services/backup/worker-restore.ts');
      const storageNames = { database: storageName('database'), channel: storageName('channel') };
      return restoreInWorker({ file, ...storageNames }, onProgress);
    },
  });
  const exportBackup: BackupService['exportBackup'] = async () => {
    await flushPendingWrites();
    await migrateLegacyTexts({ progress, clock: systemClock });
    return baseService.exportBackup();
  };
  const snapshots = createSnapshotService({
    progress,
    backup: { exportBackup },
    clock: systemClock,
    openCache: openSnapshotCache,
  });
  const restore: BackupService['restore'] = async (...args) => {
    await snapshots.take('restore');
    return baseService.restore(...args);
  };
  return { backup: { ...baseService, exportBackup, restore }, snapshots };
}
