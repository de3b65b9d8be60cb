import { useEffect, useState } from 'preact/hooks';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import { useServices } from '#device/services/services.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { readBackupDay } from '#device/services/backup/backup-day.ts';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';

/**
 * Whether the learner has studied on seven days since their last backup, and neither sync nor persistent storage
 * protects that work. Returns `null` until the browser has said whether it persists storage.
 */
export function useNeedsBackup(day: DayOverview | null): boolean | null {
  const { device, sync } = useServices();
  const backupDay = day ? readBackupDay(day.today) : 0;
  const daysToLose = day ? listActiveDays(day.rows.days, day.today).filter((row) => row.day > backupDay) : [];
  const hasWorkToLose = daysToLose.length >= DAYS_PER_WEEK && !sync.isOn() && !isPersistenceGranted.value;
  const [isPersisted, setPersisted] = useState<boolean | null>(null);
  useEffect(() => {
    if (hasWorkToLose) whenIdle(async () => setPersisted((await device.storage()).isPersisted));
  }, [hasWorkToLose]);
  if (!hasWorkToLose) return false;
  return isPersisted === null ? null : !isPersisted;
}
