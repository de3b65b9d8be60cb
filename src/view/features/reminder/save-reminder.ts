import type { Settings } from '#study/progress/log/settings.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import { dismiss } from '#device/services/browser/dismissals.ts';
import { fullHref } from '#device/services/browser/navigation-service.ts';
import { hasSeparateStorage } from '#device/services/browser/separate-storage.ts';
import { isInstalledOnIos } from '#device/services/browser/share-sheet.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import type { Services } from '#device/services/services.ts';
import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';

const FILE_NAME = 'quorum-reminder.ics';

/**
 * Downloads a calendar file with a reminder for each review day, keeps its hour as a setting, and returns a message that
 * tells the learner what to do next. It never uses the share sheet, because that doesn't list Calendar on iOS.
 */
export async function saveReminder(services: Services, hour: number, settings: Settings): Promise<string> {
  const { progress, clock, device } = services;
  if (hour !== settings.reminderHour) {
    // If this write fails, it stays in the journal, and the next page to open retries it.
    void createWriteQueue(services, () => {}).write([{ kind: 'settingChanged', name: 'reminderHour', value: hour }]);
  }
  const [calendar, summary, { readyBySetDay }] = await Promise.all([
    import('./reminder-calendar.ts').catch(nullIfImportFailed),
    progress.summary(),
    readSettings(progress),
  ]);
  if (calendar === null) return describeDownloadFailure(device);
  const { at, offset } = clock.now();
  // Today's local calendar date, as days since 1970. `offset` is the UTC offset in minutes.
  const day = Math.floor((at + offset * 60_000) / DAY_MS);
  const url = hasSeparateStorage() ? null : fullHref('/review/');
  const text = calendar.buildReminderCalendar({
    day,
    hour,
    settings,
    hasHadDeadline: readyBySetDay !== undefined,
    at,
    device: summary.ok ? summary.value.device : 'quorum',
    url,
  });
  device.downloadFile(FILE_NAME, 'text/calendar', text);
  // In the installed iOS app the download may silently fail, so return early without dismissing the reminder offer.
  if (isInstalledOnIos()) {
    return 'Add the reminder when it opens. If nothing opens, create a repeating event in Calendar.';
  }
  dismiss('reminderDismissed');
  return `Saved as ${FILE_NAME}. Open it to add the reminder to your calendar.`;
}
