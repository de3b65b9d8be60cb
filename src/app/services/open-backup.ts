import type { BackupService } from '#device/services/backup/backup-service.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { Services } from '#device/services/services.ts';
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

type Dependencies = Pick<Services, 'progress' | 'content' | 'journal' | 'clock'>;

/**
 * Creates the services that make backups and snapshots of this device's log. An export first flushes the journal to the
 * log, and a restore first takes a snapshot.
 */
export function openBackupServices(services: Dependencies): BackupServices {
  const { progress, content, clock } = services;
  const baseService = createBackupService({
    progress: { ...progress, events: () => readLogAndJournal(services) },
    content,
    clock,
    restoreInWorker: async (file, onProgress) => {
      const { restoreInWorker } = await import('#device/services/backup/worker-restore.ts');
      const storageNames = { database: storageName('database'), channel: storageName('channel') };
      return restoreInWorker({ file, ...storageNames }, onProgress);
    },
  });
  const exportBackup: BackupService['exportBackup'] = async () => {
    await moveJournalToLog(services);
    await migrateLegacyTexts(services);
    return baseService.exportBackup();
  };
  const snapshots = createSnapshotService({ progress, backup: { exportBackup }, clock, openCache: openSnapshotCache });
  const restore: BackupService['restore'] = async (...args) => {
    await snapshots.take('restore');
    return baseService.restore(...args);
  };
  return { backup: { ...baseService, exportBackup, restore }, snapshots };
}

/** Returns the log's events, followed by any that couldn't be written to it. */
async function readLogAndJournal(services: Dependencies): ReturnType<ProgressStore['events']> {
  // Read the journal first, so that an entry which moves to the log in between isn't missed by both reads.
  const entries = services.journal.entries();
  const log = await services.progress.events();
  if (!log.ok || entries.length === 0) return log;
  const { addUnwrittenEvents } = await import('#device/services/backup/unwritten-events.ts');
  return addUnwrittenEvents(services, log.value, entries);
}
