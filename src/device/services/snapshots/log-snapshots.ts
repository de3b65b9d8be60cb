import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { BackupService } from '#device/services/backup/backup-service.ts';
import type { Clock } from '#device/services/device/clock.ts';
import { saveSnapshot } from './save-snapshot.ts';
import { deleteSnapshots, listSnapshots, readSnapshot, type SnapshotCache } from './snapshot-cache.ts';
import type { SnapshotReason } from './snapshot.ts';
import type { SnapshotService } from './snapshot-service.ts';

const WEEK_MS = 7 * DAY_MS;

interface Dependencies {
  readonly progress: Pick<ProgressStore, 'summary'>;
  readonly backup: Pick<BackupService, 'exportBackup'>;
  readonly clock: Clock;
  /** Rejects if the browser has no Cache Storage, as in some private windows. */
  readonly openCache: () => Promise<SnapshotCache>;
}

/**
 * Makes and reads copies of a store's log. A copy is a safety net, and never the only place where something is stored.
 * So if a copy cannot be made or read, that is a normal result here, and not an error.
 */
export function createSnapshotService({ progress, backup, clock, openCache }: Dependencies): SnapshotService {
  const take = async (reason: SnapshotReason): Promise<boolean> => {
    const summary = await progress.summary();
    if (!summary.ok) return false;
    if (summary.value.events === 0) return true;
    const copy = await backup.exportBackup();
    if (!copy.ok) return false;
    const { device } = summary.value;
    return succeeds(async () => saveSnapshot(await openCache(), { ...copy.value, device }, reason, clock.now().at));
  };
  const list = () => withFallback([], async () => listSnapshots(await openCache()));

  return {
    list,
    take,
    takeWeekly: async () => {
      // Ask for the summary before the list. If the database is being upgraded, the summary arrives only after the
      // upgrade has copied the log, so the list then contains that copy.
      const summary = await progress.summary();
      if (!summary.ok) return;
      const [latest] = await list();
      if (latest !== undefined && clock.now().at - latest.at < WEEK_MS) return;
      const { device, events } = summary.value;
      if (latest?.device !== device || latest.events !== events) await take('week');
    },
    read: (snapshot) => withFallback(null, async () => (await readSnapshot(await openCache(), snapshot)) ?? null),
    removeAll: async () => {
      await succeeds(async () => deleteSnapshots(await openCache(), await list()));
    },
  };
}

const succeeds = (run: () => Promise<void>): Promise<boolean> => withFallback(false, () => run().then(() => true));

async function withFallback<Value>(fallback: Value, run: () => Promise<Value>): Promise<Value> {
  try {
    return await run();
  } catch {
    return fallback;
  }
}
