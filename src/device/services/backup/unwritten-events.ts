/**
 * A backup has to include the answers that are stuck in the journal, as they are on a full disk. This computes the
 * events that writing the journal will produce, including their IDs, so that restoring the backup later doesn't add
 * them a second time.
 */
import { ok } from '#base/result.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { findClockCorrections, parseEventId } from '#study/progress/log/event-order.ts';
import {
  buildClockCorrectionEvents,
  computeLogEndAfterMerge,
  isAheadOfClock,
  stampEvents,
} from '#study/progress/log/log-end.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import { getEventSubjects, parseSubject } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { completePendingEvents } from '#device/services/journal/complete-event.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import type { Services } from '#device/services/services.ts';
import { newToken } from '#device/storage/new-token.ts';
import { toStoredRow } from '#device/storage/rows/update-rows.ts';

/** Returns the log followed by the events of the entries that it doesn't have yet. `device` is this device's ID. */
export async function addUnwrittenEvents(
  { progress, content }: Pick<Services, 'progress' | 'content'>,
  { log, device }: { readonly log: readonly LogEvent[]; readonly device: string },
  entries: readonly JournalEntry[],
): Promise<readonly LogEvent[]> {
  const writtenTokens = new Set(log.map(({ id }) => parseEventId(id)?.nonce));
  const { applyEvent, ...rowReader } = replayInMemory(log);
  const services = { content, progress: { ...progress, ...rowReader } };
  const events = [...log];
  let end = computeLogEndAfterMerge({ device, nextSeq: 1, nextTick: 0 }, log, findClockCorrections(log), newToken);
  for (const entry of entries.filter(({ token }) => !writtenTokens.has(token))) {
    const bodies = await completeEntry(entry, services);
    if (bodies.length === 0) continue;
    const corrections = isAheadOfClock(end, entry.at, bodies.length)
      ? buildClockCorrectionEvents(events.filter(({ tick }) => tick > entry.at))
      : [];
    const stamped = stampEvents(end, corrections, bodies, entry, entry.token);
    for (const event of stamped.events) applyEvent(event);
    events.push(...stamped.events);
    end = stamped.end;
  }
  return events;
}

/** Returns nothing for an entry that the log would reject too, because one broken entry mustn't prevent a backup. */
async function completeEntry(...args: Parameters<typeof completePendingEvents>): Promise<readonly EventBody[]> {
  const bodies = await completePendingEvents(...args).catch(() => null);
  return bodies?.ok && bodies.value.every((body) => checkEventLimits(body) === null) ? bodies.value : [];
}

/** Stands in for the stored rows, which don't have the earlier entries, and can't be read while an update is stuck. */
function replayInMemory(log: readonly LogEvent[]) {
  const rows = new Map(replayLog(log, fsrs));
  return {
    applyEvent: (event: ProgressEvent): void => {
      for (const subject of getEventSubjects(event)) {
        const { kind, key } = parseSubject(subject);
        rows.set(subject, applyEventToRow(kind, key, rows.get(subject), event, fsrs));
      }
    },
    row: async <Kind extends SubjectKind>(kind: Kind, key: string) =>
      ok(rows.get(`${kind}:${key}`) as RowsByKind[Kind] | undefined),
    dueCounts: async (from: StudyDay, to: StudyDay) => {
      const counts = new Map<StudyDay, number>();
      for (const [subject, row] of rows) {
        const dueDay = toStoredRow(subject, row).due?.[1];
        if (dueDay !== undefined && dueDay >= from && dueDay <= to) counts.set(dueDay, (counts.get(dueDay) ?? 0) + 1);
      }
      return ok(counts);
    },
  };
}
