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
  const { schedule } = createSettledTask(snapshots.takeIfDue, isHeld);
  void snapshots.takeIfDue();
  progress.subscribe(schedule);
  document.addEventListener('visibilitychange', schedule);
}
