import type { EventOf } from '#study/progress/log/event.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import { listEffectiveEvents } from '#study/progress/projections/replay.ts';
import { readBackupEvents, replayBackup } from '#device/storage/backup-rows.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';

/** Returns the resets that wiped a schedule which the backup has. Returns none if the log can't be read. */
export async function findResetsSince(
  progress: ProgressStore,
  backupText: string,
): Promise<readonly EventOf<'cardReset'>[]> {
  const log = await progress.events();
  if (!log.ok) return [];
  const resets = listEffectiveEvents(log.value, findClockCorrections(log.value)).filter(
    (event) => event.kind === 'cardReset',
  );
  if (resets.length === 0) return [];
  const savedIds = new Set((await readBackupEvents(backupText, /"cardReset"/)).map(({ id }) => id));
  const laterResets = resets.filter(({ id }) => !savedIds.has(id));
  if (laterResets.length === 0) return [];
  // Only now is it worth replaying the backup's grades.
  const savedCards = (await replayBackup(backupText, /"(card|clockCorrected)"/))('card');
  const scheduledCards = new Set(savedCards.filter(({ memory }) => memory !== null).map(({ card }) => card));
  return laterResets.filter(({ card }) => scheduledCards.has(card));
}
