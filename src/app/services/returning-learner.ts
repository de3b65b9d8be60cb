import { readFirstPaint, saveFirstPaint } from '#device/services/browser/first-paint.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';

/** A log with more events than this is assumed to contain more than settings, so there's no need to read it. */
const MAX_SETTING_EVENTS = 100;

/**
 * Sets `isReturning` once the log contains anything other than settings, so that the learner's next first paint shows
 * Today instead of the welcome. An empty log doesn't clear the flag, because the log may have been lost. Only deleting
 * everything does.
 */
export function trackReturningLearner({ progress, device }: Services): void {
  const updateFlag = async (): Promise<void> => {
    if (!readFirstPaint().isReturning && (await hasAnyProgress(progress))) device.saveFirstPaint({ isReturning: true });
  };
  void updateFlag();
  progress.subscribe(() => void updateFlag());
}

/**
 * Sets `isReturning` from the log's size alone. The flag can be lost if the browser is killed, and
 * `trackReturningLearner` has to wait for an upgrade or a rebuild, which takes seconds for a large log.
 */
export function recogniseVeteran({ events }: StoreSummary): void {
  if (events > MAX_SETTING_EVENTS && !readFirstPaint().isReturning) saveFirstPaint({ isReturning: true });
}

/** Whether the log contains anything other than settings. It's false if the log can't be read. */
export async function hasAnyProgress(progress: Services['progress']): Promise<boolean> {
  const summary = await progress.summary();
  if (!summary.ok || summary.value.events === 0) return false;
  if (summary.value.events > MAX_SETTING_EVENTS) return true;
  const events = await progress.events();
  return events.ok && events.value.some(({ kind }) => kind !== 'settingChanged');
}
