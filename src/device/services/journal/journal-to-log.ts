import { failed, ok, type Result } from '#base/result.ts';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '../services.ts';
import type { JournalEntry } from './journal.ts';
import { isDependent } from './pending-event.ts';
import { isOutdatedKeystroke } from './typing-runs.ts';

type Dependencies = Pick<Services, 'journal' | 'progress' | 'content'>;

/**
 * Writes one entry to the log, then removes it from the journal. Returns the events that were written. There are none
 * if the entry answers an item that has already been answered, or whose attempt has been finished.
 */
export async function moveEntryToLog(
  services: Dependencies,
  entry: JournalEntry,
): Promise<Result<readonly ProgressEvent[], StorageError>> {
  const bodies = entry.events.some(isDependent)
    ? await (await import('./complete-event.ts')).completePendingEvents(entry, services)
    : ok(entry.events as readonly EventBody[]);
  if (!bodies.ok) return bodies;
  const writeResult =
    bodies.value.length > 0 ? await services.progress.append(bodies.value, entry, entry.token) : ok([]);
  if (writeResult.ok) services.journal.remove(entry);
  return writeResult;
}

/**
 * Moves entries left by earlier pages and other tabs from the journal to the log, in order. Returns the error that
 * stopped it, or `null`. After an `unknown` error, that entry stays in the journal and the others are still written.
 */
export async function moveJournalToLog(services: Dependencies): Promise<StorageError | null> {
  const { journal, progress } = services;
  if (journal.entries().length === 0) return null;
  // Opening the log can take a while. Meanwhile, another tab may write an entry, or replace it with a newer one as the
  // learner keeps typing a design review. That's why the loop checks that each entry is still there.
  const summary = await progress.summary();
  if (!summary.ok) return summary.error;
  // These go first, because on a full disk they'd stay in the journal, and be shown instead of the log's text.
  for (const entry of journal.entries()) if (await isOutdatedKeystroke(progress, entry)) journal.remove(entry);
  for (const entry of journal.entries()) {
    if (!journal.entries().some(({ token }) => token === entry.token)) continue;
    const writeResult = await moveEntryToLog(services, entry).catch((error: unknown) =>
      failed({ kind: 'unknown', message: String(error) } as const),
    );
    // Any other kind of error would make the remaining entries fail too.
    if (!writeResult.ok && writeResult.error.kind !== 'unknown') return writeResult.error;
  }
  return null;
}
