/**
 * Works out what writing the journal will do to the log and its rows, without writing anything. On a full disk, entries
 * can wait for days, and meanwhile backups and some screens have to include them.
 */
import { ok, type Result } from '#base/result.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import {
  buildClockCorrectionEvents,
  computeLogEndAfterMerge,
  isAheadOfClock,
  stampEvents,
} from '#study/progress/log/log-end.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { getEventSubjects, parseSubject } from '#study/progress/projections/subjects.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { Services } from '#device/services/services.ts';
import { newToken } from '#device/storage/new-token.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { completePendingEvents } from './complete-event.ts';
import type { JournalEntry } from './journal.ts';

export interface SimulatedLog {
  /** The log that the simulation started from, followed by the entries' events. */
  readonly events: readonly LogEvent[];
  /** Only its `row` method sees the entries. */
  readonly progress: ProgressStore;
}

/**
 * Only a caller that needs the events' IDs has to pass the `log`. The changed rows go into `rows`, and any row that
 * isn't there is read from the store.
 */
export async function simulateWrites(
  services: Pick<Services, 'progress' | 'content'>,
  entries: readonly JournalEntry[],
  log: readonly LogEvent[] = [],
  rows = new Map<Subject, RowsByKind[SubjectKind]>(),
): Promise<Result<SimulatedLog, StorageError>> {
  const summary = await services.progress.summary();
  if (!summary.ok) return summary;
  const { device } = summary.value;
  const readRow = async <Kind extends SubjectKind>(kind: Kind, key: string) => {
    const row = rows.get(`${kind}:${key}`) as RowsByKind[Kind] | undefined;
    return row ? ok(row) : services.progress.row(kind, key);
  };
  const progress = { ...services.progress, row: readRow };
  const events = [...log];
  let end = computeLogEndAfterMerge({ device, nextSeq: 1, nextTick: 0 }, log, findClockCorrections(log), newToken);
  for (const entry of entries) {
    const bodies = await completeEntry(entry, { ...services, progress });
    if (bodies.length === 0) continue;
    const corrections = isAheadOfClock(end, entry.at, bodies.length)
      ? buildClockCorrectionEvents(events.filter(({ tick }) => tick > entry.at))
      : [];
    const stamped = stampEvents(end, corrections, bodies, entry, entry.token);
    for (const event of stamped.events) {
      for (const subject of getEventSubjects(event)) {
        const { kind, key } = parseSubject(subject);
        const row = await readRow(kind, key);
        if (row.ok) rows.set(subject, applyEventToRow(kind, key, row.value, event, fsrs));
      }
    }
    events.push(...stamped.events);
    end = stamped.end;
  }
  return ok({ events, progress });
}

/** Returns nothing for an entry that the log would reject too, because one broken entry mustn't hide the others. */
async function completeEntry(...args: Parameters<typeof completePendingEvents>): Promise<readonly EventBody[]> {
  const bodies = await completePendingEvents(...args).catch(() => null);
  return bodies?.ok && bodies.value.every((body) => checkEventLimits(body) === null) ? bodies.value : [];
}
