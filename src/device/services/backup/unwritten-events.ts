/**
 * A backup has to include the answers that are stuck in the journal, as they are on a full disk. This computes the
 * events that writing the journal will produce, including their IDs, so that restoring the backup later doesn't add
 * them a second time.
 */
import { ok } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { parseEventId } from '#study/progress/log/event-order.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import { simulateWrites } from '#device/services/journal/simulate-writes.ts';
import type { Services } from '#device/services/services.ts';
import { toStoredRow } from '#device/storage/rows/update-rows.ts';

/** Returns the log followed by the events of the entries that it doesn't have yet. */
export async function addUnwrittenEvents(
  { progress, content }: Pick<Services, 'progress' | 'content'>,
  log: readonly LogEvent[],
  entries: readonly JournalEntry[],
): ReturnType<Services['progress']['events']> {
  const writtenTokens = new Set(log.map(({ id }) => parseEventId(id)?.nonce));
  const unwrittenEntries = entries.filter(({ token }) => !writtenTokens.has(token));
  // The stored rows can't be read while an update is stuck, so they all come from a replay.
  const rows = new Map(replayLog(log, fsrs));
  const dueCounts = async (from: StudyDay, to: StudyDay) => {
    const counts = new Map<StudyDay, number>();
    for (const [subject, row] of rows) {
      const dueDay = toStoredRow(subject, row).due?.[1];
      if (dueDay !== undefined && dueDay >= from && dueDay <= to) counts.set(dueDay, (counts.get(dueDay) ?? 0) + 1);
    }
    return ok(counts);
  };
  const services = { content, progress: { ...progress, row: async () => ok(undefined), dueCounts } };
  const simulated = await simulateWrites(services, unwrittenEntries, log, rows);
  return simulated.ok ? ok(simulated.value.events) : simulated;
}
