import type { Settings } from '#progress/log/settings.ts';
import { DAY_MS } from '#scheduling/study-day.ts';
import { dismiss } from '#services/device/dismissals.ts';
import { fullHref } from '#services/device/navigation-service.ts';
import { hasSeparateStorage } from '#services/device/separate-storage.ts';
import type { Services } from '#services/services.ts';

/** Saves a calendar file with a reminder for each day of reviews. After that, the end of a review no longer offers one. */
export async function saveReminder(
  { progress, clock, device }: Services,
  hour: number,
  settings: Settings,
): Promise<void> {
  const [{ reminderCalendar }, summary] = await Promise.all([import('./reminder-calendar.ts'), progress.summary()]);
  const { at, offset } = clock.now();
  const day = Math.floor((at + offset * 60_000) / DAY_MS);
  const url = hasSeparateStorage() ? null : fullHref('/review/');
  const text = reminderCalendar({ day, hour, settings, at, device: summary.ok ? summary.value.device : 'quorum', url });
  device.saveFile('quorum-reminder.ics', 'text/calendar', text);
  dismiss('reminderDismissed');
}
