import { failed, ok, type Result } from '#base/result.ts';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '../services.ts';
import type { JournalEntry } from './journal.ts';
import { isUnscheduled } from './pending-event.ts';

type Dependencies = Pick<Services, 'journal' | 'progress' | 'content'>;

/** Writes one entry to the log, and then removes it from the journal. Returns no events if the entry came too late. */
export async function moveEntryToLog(
  services: Dependencies,
  entry: JournalEntry,
): Promise<Result<readonly ProgressEvent[], StorageError>> {
  const bodies = entry.events.some(isUnscheduled)
    ? await (await import('./complete-event.ts')).completePendingEvents(entry, services)
    : ok(entry.events as readonly EventBody[]);
  if (!bodies.ok) return bodies;
  const written = bodies.value.length > 0 ? await services.progress.append(bodies.value, entry, entry.token) : ok([]);
  if (written.ok) services.journal.remove(entry);
  return written;
}

/**
 * Writes the entries that earlier pages and other tabs have left in the journal, in order. Returns the error that
 * stopped it, or `null`. If the error concerns only one entry, that entry stays in the journal and the others are still
 * written.
 */
export async function moveJournalToLog(services: Dependencies): Promise<StorageError | null> {
  const { journal, progress } = services;
  if (journal.entries().length === 0) return null;
  // Opening the log can take a while. In the meantime, another tab may write an entry, or replace it with a newer one
  // because the learner goes on typing a design review. So we check below that each entry is still there.
  const opened = await progress.summary();
  if (!opened.ok) return opened.error;
  for (const entry of journal.entries()) {
    if (!journal.entries().some(({ token }) => token === entry.token)) continue;
    const written = await moveEntryToLog(services, entry).catch((error: unknown) =>
      failed({ kind: 'unknown', message: String(error) } as const),
    );
    // Every other kind of error would stop the next entries too.
    if (!written.ok && written.error.kind !== 'unknown') return written.error;
  }
  return null;
}
