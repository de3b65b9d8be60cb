import type { SnapshotService } from '#device/services/snapshots/snapshot-service.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';

/**
 * Takes a snapshot of the log once a week. The app can stay open for weeks without restarting, so this also checks
 * whenever the learner returns to it.
 */
export function scheduleWeeklySnapshots(snapshots: SnapshotService): void {
  void snapshots.takeWeekly();
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') whenIdle(() => void snapshots.takeWeekly());
  });
}
