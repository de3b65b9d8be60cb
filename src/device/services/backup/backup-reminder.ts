/** Decides when Today asks for a backup. */
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import { listActiveDays } from '#study/planner/recent-days.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import type { StudyRows } from '#study/planner/collection.ts';
import { getFieldText, hasWritingContent } from '#study/progress/writing/writing.ts';
import { DAY_MS, toStudyDay, type StudyDay } from '#study/scheduling/study-day.ts';
import { readWebStorage, writeWebStorage } from '#device/services/browser/web-storage.ts';
import type { Services } from '#device/services/services.ts';
import { readLastBackup } from './backup-day.ts';

/** `evictable` means that sync is off, and that the browser hasn't agreed to keep the app's storage. */
export type BackupReason = 'evictable' | 'sync-failing';

type Dependencies = Pick<Services, 'progress' | 'device' | 'sync' | 'clock'>;
type WorkRows = Pick<StudyRows, 'days' | 'ownDeck'>;

/** How much work is worth asking about. Each day of study counts as one, and so does each card or note. */
const MIN_WORK_TO_LOSE = 7;

/** Returns why the learner should save a backup now, or `null`. `syncFailingSince` is in UTC ms. */
export async function findBackupReason(
  services: Dependencies,
  rows: WorkRows,
  syncFailingSince: number | undefined,
): Promise<BackupReason | null> {
  const now = services.clock.now();
  const today = toStudyDay(now);
  if (isInLastWeek(Number(readWebStorage('localStorage', 'backupPostponedDay')), today)) return null;
  if (!services.sync.isOn()) {
    if ((await services.device.storage()).isPersisted) return null;
    return (await hasWorkSinceBackup(services, rows, MIN_WORK_TO_LOSE)) ? 'evictable' : null;
  }
  // Persistent storage doesn't help here, because the learner is relying on a copy outside this device.
  const hasFailedForWeek = syncFailingSince !== undefined && now.at - syncFailingSince >= DAYS_PER_WEEK * DAY_MS;
  if (!hasFailedForWeek || isInLastWeek(readLastBackup(now).day, today)) return null;
  return (await hasWorkSinceBackup(services, rows, 1)) ? 'sync-failing' : null;
}

/** Stops Today from asking for a week. */
export function postponeBackupReminder({ clock }: Pick<Services, 'clock'>): void {
  writeWebStorage('localStorage', 'backupPostponedDay', String(toStudyDay(clock.now())));
}

/** A day in the future comes from a wrong clock, and doesn't count. */
const isInLastWeek = (day: StudyDay, today: StudyDay): boolean => day <= today && today - day < DAYS_PER_WEEK;

async function hasWorkSinceBackup(
  { progress, clock }: Dependencies,
  rows: WorkRows,
  minCount: number,
): Promise<boolean> {
  const now = clock.now();
  const backup = readLastBackup(now);
  const dayCount = listActiveDays(rows.days, toStudyDay(now)).filter(({ day }) => day > backup.day).length;
  return dayCount >= minCount || dayCount + (await countWritingsBetween(progress, rows, backup.at, now.at)) >= minCount;
}

/** Leaves out imported cards, which the learner still has as a file, and bookmarks without a note. */
async function countWritingsBetween(
  progress: Services['progress'],
  { ownDeck }: WorkRows,
  startMs: number,
  endMs: number,
): Promise<number> {
  const handWrittenKeys = new Set(ownDeck?.groups[0]?.cards.map(getOwnCardKey));
  const [cards, notes, wordings, designReviews] = await Promise.all([
    Promise.all(Array.from(handWrittenKeys, (key) => progress.row('ownCard', key))),
    progress.rows('note'),
    progress.rows('wording'),
    progress.rows('designReview'),
  ]);
  const writings = [
    ...cards.map((card) => (card.ok ? card.value : undefined)),
    ...(notes.ok ? notes.value.filter((note) => getFieldText(note, 'text') !== '') : []),
    ...[wordings, designReviews].flatMap((result) => (result.ok ? result.value : [])),
  ];
  // A time in the future comes from a wrong clock, and no backup could ever be later than it.
  return writings.filter(
    (writing) => hasWritingContent(writing) && writing.changedAt > startMs && writing.changedAt <= endMs,
  ).length;
}
