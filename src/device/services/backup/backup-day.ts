/** Remembers when the learner last had a full backup, so that Today knows how much work there is to lose. */
import { toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { readWebStorage, writeWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';

/** Returns 0 if there has never been a backup, or if its day is in the future because the clock was wrong. */
export function readBackupDay(today: StudyDay): StudyDay {
  const backupDay = Number(readWebStorage('localStorage', 'backupDay'));
  return backupDay <= today ? backupDay : 0;
}

export function recordBackupDay({ clock }: Pick<Services, 'clock'>): void {
  writeWebStorage('localStorage', 'backupDay', String(toStudyDay(clock.now())));
}

/** Call this before restoring a file. On a device with no earlier study, that file is a backup of all it will hold. */
export async function recordBackupDayIfNewDevice(services: Pick<Services, 'clock' | 'progress'>): Promise<void> {
  const days = await services.progress.rows('day');
  const today = toStudyDay(services.clock.now());
  if (days.ok && days.value.every(({ day }) => day >= today)) recordBackupDay(services);
}
