import { useEffect, useState } from 'preact/hooks';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { BackupReason } from '#device/services/backup/backup-reminder.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import { useServices } from '#device/services/services.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';

/**
 * Returns why Today should ask for a backup, `null` if it shouldn't, or `undefined` until that's known. It's worked out
 * when the browser is idle, so that it never delays the day's list.
 */
export function useBackupReason(day: DayOverview | null): BackupReason | null | undefined {
  const services = useServices();
  const [reason, setReason] = useState<BackupReason | null>();
  const [sync, setSync] = useState<SyncControls>();
  const syncFailingSince = sync?.state.value.failed?.since;
  useEffect(() => {
    if (day === null) return undefined;
    let isCurrent = true;
    const findReason = async (): Promise<BackupReason | null> => {
      const { findBackupReason } = await import('#device/services/backup/backup-reminder.ts');
      const syncControls = services.sync.isOn() ? await services.sync.open() : undefined;
      setSync(syncControls);
      return findBackupReason(services, day.rows, syncControls?.state.value.failed?.since);
    };
    whenIdle(async () => {
      // If the code can't be loaded, the next visit asks instead.
      const nextReason = isCurrent ? await findReason().catch(() => null) : null;
      if (isCurrent) setReason(nextReason);
    });
    return () => void (isCurrent = false);
  }, [day, syncFailingSince, isPersistenceGranted.value]);
  return day === null ? null : reason;
}
