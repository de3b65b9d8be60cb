import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import type { Services } from '#device/services/services.ts';
import { createSettledTask } from './settled-task.ts';

/**
 * Takes a snapshot of the log whenever one is due. This checks at startup, after the log has changed, and when the app
 * is hidden or shown, because it can stay open for weeks without restarting.
 */
export function scheduleRoutineSnapshots(
  { snapshots, progress }: Pick<Services, 'snapshots' | 'progress'>,
  isHeld: () => boolean,
): void {
  // If the code can't be downloaded, the snapshot is still due at the next check.
  const takeIfDue = () => snapshots.takeIfDue().catch(nullIfImportFailed);
  const { schedule } = createSettledTask(takeIfDue, isHeld);
  void takeIfDue();
  progress.subscribe(schedule);
  document.addEventListener('visibilitychange', schedule);
}
