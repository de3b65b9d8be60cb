/** Remembers when the learner last had a full backup, so that Today knows how much work there is to lose. */
import { DAY_MS, toStudyDay, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import { readWebStorage, writeWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';

export interface LastBackup {
  readonly day: StudyDay;
  /** UTC ms. */
  readonly at: number;
}

/** Both fields are 0 if there has never been a backup, or if its day is in the future because the clock was wrong. */
export function readLastBackup(now: Instant): LastBackup {
  const day = Number(readWebStorage('localStorage', 'backupDay'));
  if (!(day > 0 && day <= toStudyDay(now))) return { day: 0, at: 0 };
  // If only the day was stored, any time near its start will do.
  return { day, at: Number(readWebStorage('localStorage', 'backupTime')) || day * DAY_MS };
}

export function recordBackupDay({ clock }: Pick<Services, 'clock'>): void {
  const now = clock.now();
  writeWebStorage('localStorage', 'backupDay', String(toStudyDay(now)));
  writeWebStorage('localStorage', 'backupTime', String(now.at));
}

/** Call this before restoring a file. On a device with no earlier study and no cards, it's a backup of everything. */
export async function recordBackupDayIfNewDevice(services: Pick<Services, 'clock' | 'progress'>): Promise<void> {
  const [days, ownDeck] = await Promise.all([services.progress.rows('day'), services.progress.row('ownDeck', 'all')]);
  const today = toStudyDay(services.clock.now());
  const hasNoCards = ownDeck.ok && ownDeck.value === undefined;
  if (hasNoCards && days.ok && days.value.every(({ day }) => day >= today)) recordBackupDay(services);
}
