import { readFirstPaint } from '#device/services/device/first-paint.ts';
import type { Services } from '#device/services/services.ts';

/** A longer log cannot be made of settings alone, so it need not be read. */
const MOST_SETTINGS = 100;

/**
 * Decides who is returning, and so gets Today and not the welcome in their next first paint: anybody whose log holds
 * more than settings. Only deleting everything takes that back, because a log that is empty otherwise has been lost.
 */
export function trackReturningLearner({ progress, device }: Services): void {
  const follow = async (): Promise<void> => {
    if (!readFirstPaint().isReturning && (await hasAnyProgress(progress))) device.saveFirstPaint({ isReturning: true });
  };
  void follow();
  progress.subscribe(() => void follow());
}

export async function hasAnyProgress(progress: Services['progress']): Promise<boolean> {
  const summary = await progress.summary();
  if (!summary.ok || summary.value.events === 0) return false;
  if (summary.value.events > MOST_SETTINGS) return true;
  const events = await progress.events();
  return events.ok && events.value.some(({ kind }) => kind !== 'settingChanged');
}
