import type { SnapshotService } from '#device/services/snapshots/snapshot-service.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';

/**
 * Takes a weekly snapshot of the log if one is due. This checks at startup and whenever the app becomes visible,
 * because the app can stay open for weeks without restarting.
 */
export function scheduleWeeklySnapshots(snapshots: SnapshotService): void {
  void snapshots.takeIfDue();
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') whenIdle(() => void snapshots.takeIfDue());
  });
}
