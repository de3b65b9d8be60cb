import type { SnapshotService } from '#device/services/snapshots/snapshot-service.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';

/**
 * Copies the log once a week. An app can stay open for weeks without being started again, so this also checks each time
 * the learner returns to it.
 */
export function scheduleWeeklySnapshots(snapshots: SnapshotService): void {
  void snapshots.takeWeekly();
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') whenIdle(() => void snapshots.takeWeekly());
  });
}
