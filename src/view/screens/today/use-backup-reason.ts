import { useEffect, useState } from 'preact/hooks';
import { ok } from '#base/result.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { BackupReason } from '#device/services/backup/backup-reminder.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import type { Services } from '#device/services/services.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';

/**
 * Returns why Today should ask for a backup, `null` if it shouldn't, or `undefined` until that's known. It's worked out
 * when the browser is idle, so that it never delays the day's list.
 */
export function useBackupReason(day: DayOverview | null): BackupReason | null | undefined {
  const [idleDay, setIdleDay] = useState<DayOverview | null>(null);
  const [sync, setSync] = useState<SyncControls>();
  useEffect(() => {
    if (day) whenIdle(() => setIdleDay(day));
  }, [day]);
  const findReason = async (services: Services, { rows }: DayOverview): Promise<BackupReason | null> => {
    const { findBackupReason } = await import('#device/services/backup/backup-reminder.ts');
    const syncControls = services.sync.isOn() ? await services.sync.open() : undefined;
    setSync(syncControls);
    return findBackupReason(services, rows, syncControls?.state.value.failed?.since);
  };
  const { value: reason } = useProgress(
    // If the code can't be loaded, the next visit asks instead.
    async (services) => idleDay && ok(await findReason(services, idleDay).catch(() => null)),
    { kinds: [], rereadOn: [idleDay, sync?.state.value.failed?.since, isPersistenceGranted.value] },
  );
  return day === null ? null : reason;
}
