/**
 * Writes what has just happened: the new events, their place in the order and the rows that they change, all in one
 * transaction.
 */
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { EventBody, LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { buildClockCorrectionEvents, isAheadOfClock, stampEvents } from '#study/progress/log/log-end.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { loadMemoryModel } from './memory-model.ts';
import type { Connection } from './schema.ts';
import { unpackBatches } from './log-batches.ts';
import { packBatches, splitIntoChunks } from './packing.ts';
import { groupBySubject, updateRow, updateSortedRows, collectSubjectKinds } from './update-rows.ts';
import type { StorageError } from './progress-store.ts';
import { requestEach, inWriteTransaction, type WriteTransaction } from './transaction.ts';

export interface AppendResult {
  readonly events: readonly ProgressEvent[];
  /** The kinds of subjects whose rows have changed. */
  readonly kinds: ReadonlySet<SubjectKind>;
}

/** An import changes thousands of rows. The page can respond between two slices of this many. */
const ROWS_PER_SLICE = 250;

export async function appendEvents(
  connection: Connection,
  bodies: readonly EventBody[],
  time: Instant,
  token: string,
  onProgress?: (fraction: number) => void,
): Promise<Result<AppendResult, StorageError>> {
  assert(Number.isSafeInteger(time.at) && time.at >= 0 && Number.isFinite(time.offset), 'an event needs a real time');
  const reason = bodies.map(checkEventLimits).find((unfit) => unfit !== null);
  if (reason !== undefined) return failed({ kind: 'unknown', message: reason });
  // A transaction ends as soon as no request is pending, so everything that has to be loaded is loaded before it
  // begins.
  const memory = await loadMemoryModel(bodies.some((body) => 'card' in body));
  return inWriteTransaction(connection, async (transaction) => {
    const [head, written] = await Promise.all([
      transaction.objectStore('meta').get('head'),
      writtenByEarlierCall(transaction, bodies, time, token),
    ]);
    assert(head?.projection === projectionVersion, 'the rows were made by another version of the reducers');
    if (written.length > 0) return ok({ events: written, kinds: new Set<SubjectKind>() });
    const needsCorrection = isAheadOfClock(head, time.at, bodies.length);
    const corrections = needsCorrection ? buildClockCorrectionEvents(await eventsAheadOf(transaction, time.at)) : [];
    const { events, end } = stampEvents(head, corrections, bodies, time, token);
    for (const packed of packBatches(events)) await transaction.objectStore('log').add(packed);
    const touched = groupBySubject(events);
    const isBulk = touched.size > ROWS_PER_SLICE && bodies.every(({ kind }) => kind !== 'gradeUndone');
    const sorted = [...touched].sort(([one], [other]) => (one < other ? -1 : 1));
    for (const [index, slice] of splitIntoChunks(sorted, ROWS_PER_SLICE).entries()) {
      onProgress?.((index * ROWS_PER_SLICE) / touched.size);
      if (isBulk) await updateSortedRows(transaction, slice, memory);
      else await requestEach(slice, ([subject, added]) => updateRow(transaction, subject, added, memory));
    }
    await transaction.objectStore('meta').put({ ...head, ...end, events: head.events + events.length }, 'head');
    return ok({ events: events.slice(corrections.length), kinds: collectSubjectKinds(touched.keys()) });
  });
}

/** The events whose tick is later than the time `at`. */
async function eventsAheadOf(transaction: WriteTransaction, at: number): Promise<readonly LogEvent[]> {
  const batches = await transaction.objectStore('log').getAll(IDBKeyRange.lowerBound([at]));
  return unpackBatches(batches).filter(({ tick }) => tick > at);
}

/**
 * The events that an earlier call with this token has written, except for clock corrections, which the caller did not
 * ask for. We look for them by subject and not by the key of their batch, because after a restore they can be in
 * another batch, together with many other events.
 */
async function writtenByEarlierCall(
  transaction: WriteTransaction,
  bodies: readonly EventBody[],
  time: Instant,
  token: string,
): Promise<readonly ProgressEvent[]> {
  const store = transaction.objectStore('log');
  // The first subject of an event is never a day, so it is always in the index.
  const subjects = new Set(
    bodies.flatMap((body) => getEventSubjects({ ...body, ...time } as ProgressEvent).slice(0, 1)),
  );
  const keys = await Promise.all(Array.from(subjects, (subject) => store.index('subjects').getAllKeys(subject)));
  // An event's tick is never before its time, so batches that end before that time can be skipped.
  const candidates = new Map(keys.flat().flatMap((key) => (key[0] < time.at ? [] : [[key.join(' '), key]])));
  const batches = await Promise.all(Array.from(candidates.values(), (key) => store.get(key)));
  const events = unpackBatches(batches.filter((batch) => batch !== undefined)) as readonly ProgressEvent[];
  return events
    .filter(({ id, kind }) => id.endsWith(`-${token}`) && kind !== 'clockCorrected')
    .sort((one, other) => one.seq - other.seq);
}
