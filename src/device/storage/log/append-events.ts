/**
 * Appends new events to the log. The events, the log's updated head and the affected rows are all written in one
 * transaction. See `database/schema.ts` for the terms used here.
 */
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { buildClockCorrectionEvents, isAheadOfClock, stampEvents } from '#study/progress/log/log-end.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import { isUndo } from '#study/progress/projections/replay.ts';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { loadMemoryModel } from '#device/storage/rows/memory-model.ts';
import type { Connection } from '#device/storage/database/schema.ts';
import { unpackBatches } from './log-batches.ts';
import { packBatches, splitIntoChunks } from './packing.ts';
import {
  groupBySubject,
  rebuildAllRows,
  updateRow,
  updateSortedRows,
  collectSubjectKinds,
} from '#device/storage/rows/update-rows.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { requestEach, inWriteTransaction, type WriteTransaction } from '#device/storage/database/transaction.ts';

export interface AppendResult {
  /** The events for the caller's bodies, without any clock corrections that were written before them. */
  readonly events: readonly ProgressEvent[];
  /** The kinds of subjects whose rows have changed. */
  readonly kinds: ReadonlySet<SubjectKind>;
}

/** An import changes thousands of rows. They're written in slices, so that the page can respond in between. */
const ROWS_PER_SLICE = 250;

/** Implements `ProgressStore.append`. Repeating a call with the same `token` doesn't write the events twice. */
export async function appendEvents(
  connection: Connection,
  bodies: readonly EventBody[],
  time: Instant,
  token: string,
  onProgress?: (fraction: number) => void,
): Promise<Result<AppendResult, StorageError>> {
  assert(Number.isSafeInteger(time.at) && time.at >= 0 && Number.isFinite(time.offset), 'an event needs a real time');
  const limitViolation = bodies.map(checkEventLimits).find((violation) => violation !== null);
  if (limitViolation !== undefined) return failed({ kind: 'unknown', message: limitViolation });
  // A transaction auto-commits as soon as it has no pending requests, so load everything it needs before starting it.
  const memoryModel = await loadMemoryModel(bodies.some((body) => 'card' in body));
  return inWriteTransaction(connection, async (transaction) => {
    const [head, alreadyWrittenEvents] = await Promise.all([
      transaction.objectStore('meta').get('head'),
      findEventsWithToken(transaction, bodies, time, token),
    ]);
    assert(head?.projection === projectionVersion, 'the rows were made by another version of the reducers');
    if (alreadyWrittenEvents.length > 0) return ok({ events: alreadyWrittenEvents, kinds: new Set<SubjectKind>() });
    // If the log is more than a day ahead of the clock, write a clock correction first, so that the new events sort
    // last.
    const needsCorrection = isAheadOfClock(head, time.at, bodies.length);
    const corrections = needsCorrection
      ? buildClockCorrectionEvents(await readEventsAheadOf(transaction, time.at))
      : [];
    const { events, end: logEnd } = stampEvents(head, corrections, bodies, time, token);
    for (const batch of packBatches(events)) await transaction.objectStore('log').add(batch);
    const eventsBySubject = groupBySubject(events);
    if (eventsBySubject.size > ROWS_PER_SLICE && bodies.some(isUndo)) {
      // One replay of the whole log is much faster than reading each of these subjects' events.
      await rebuildAllRows(transaction, unpackBatches(await transaction.objectStore('log').getAll()), memoryModel);
    } else await updateRowsInSlices(transaction, eventsBySubject, memoryModel, onProgress);
    await transaction.objectStore('meta').put({ ...head, ...logEnd, events: head.events + events.length }, 'head');
    return ok({ events: events.slice(corrections.length), kinds: collectSubjectKinds(eventsBySubject.keys()) });
  });
}

async function updateRowsInSlices(
  transaction: WriteTransaction,
  eventsBySubject: ReturnType<typeof groupBySubject>,
  memoryModel: MemoryModel,
  onProgress: ((fraction: number) => void) | undefined,
): Promise<void> {
  // The bulk update needs the subjects in key order.
  const sortedEntries = [...eventsBySubject].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [index, slice] of splitIntoChunks(sortedEntries, ROWS_PER_SLICE).entries()) {
    onProgress?.((index * ROWS_PER_SLICE) / eventsBySubject.size);
    if (eventsBySubject.size > ROWS_PER_SLICE) await updateSortedRows(transaction, slice, memoryModel);
    else await requestEach(slice, ([subject, events]) => updateRow(transaction, subject, events, memoryModel));
  }
}

/** Returns the events whose tick is later than `timeMs`. */
async function readEventsAheadOf(transaction: WriteTransaction, timeMs: number): Promise<readonly LogEvent[]> {
  const batches = await transaction.objectStore('log').getAll(IDBKeyRange.lowerBound([timeMs]));
  return unpackBatches(batches).filter(({ tick }) => tick > timeMs);
}

/**
 * Returns the events that an earlier call with this token wrote, except for clock corrections, which the caller didn't
 * ask for. They're looked up by subject instead of by batch key, because after a restore they can be in a different
 * batch, along with many other events.
 */
async function findEventsWithToken(
  transaction: WriteTransaction,
  bodies: readonly EventBody[],
  time: Instant,
  token: string,
): Promise<readonly ProgressEvent[]> {
  const store = transaction.objectStore('log');
  // One subject per event is enough. Days aren't usually indexed, but an event's first subject is never a day.
  const subjects = new Set(
    bodies.flatMap((body) => getEventSubjects({ ...body, ...time } as ProgressEvent).slice(0, 1)),
  );
  const keys = await Promise.all(Array.from(subjects, (subject) => store.index('subjects').getAllKeys(subject)));
  // An event's tick is never before its time, so skip batches whose last tick (`key[0]`) is earlier. The map removes
  // duplicate keys.
  const candidateKeys = new Map(keys.flat().flatMap((key) => (key[0] < time.at ? [] : [[key.join(' '), key]])));
  const batches = await Promise.all(Array.from(candidateKeys.values(), (key) => store.get(key)));
  const events = unpackBatches(batches.filter((batch) => batch !== undefined)) as readonly ProgressEvent[];
  return events
    .filter(({ id, kind }) => id.endsWith(`-${token}`) && kind !== 'clockCorrected')
    .sort((a, b) => a.seq - b.seq);
}
