/**
 * A typing run is the keystrokes between two saves, each of which replaces the previous one's journal entry. A killed
 * browser may not have written those replacements to disk, so an early keystroke's entry can come back after the run's
 * final text has reached the log. Their version IDs show which run they belong to.
 */
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { JournalEntry } from './journal.ts';

/** `runId` comes from `createVersionId`, and `keystroke` goes up with each edit. */
export const getKeystrokeVersion = (runId: string, keystroke: number): string => `${runId}.${keystroke}`;

/** Whether the entry is a keystroke, and the log has a later one from the same run. */
export async function isOutdatedKeystroke(
  progress: ProgressStore,
  { events: [event] }: JournalEntry,
): Promise<boolean> {
  if (event?.kind !== 'textsWritten' || event.of === 'wording') return false;
  const [runId, keystroke] = event.version.split('.');
  if (keystroke === undefined) return false;
  const logged = await progress.subjectEvents(`${event.of}:${event.edits[0]?.key}`);
  const isLater = (version: string): boolean =>
    version.startsWith(`${runId}.`) && Number(version.split('.')[1]) > Number(keystroke);
  return logged.ok && logged.value.some((other) => 'version' in other && isLater(other.version));
}
