/**
 * The fast path for a typical sync, where another device has added a few events that belong at or near the end of the
 * log. The cost depends on those events and on what this device did over the same period, not on the size of the log.
 */
import { assert } from '#base/assert.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { computeLogEndAfterMerge } from '#study/progress/log/log-end.ts';
import { type ClockCorrection, findClockCorrections } from '#study/progress/log/event-order.ts';
import { replaySubject } from '#study/progress/projections/replay.ts';
import type { Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import { unpackBatches, type LogBatch } from '#device/storage/log/log-batches.ts';
import { areAllEventsNew, updateMergeMarks } from './merge-marks.ts';
import { readClockCorrections, readSubjectEvents, packBatches } from '#device/storage/log/packing.ts';
import { groupBySubject, collectSubjectKinds, putRow, updateRow } from '#device/storage/rows/update-rows.ts';
import type { Connection } from '#device/storage/database/schema.ts';
import { inWriteTransaction, requestEach, type WriteTransaction } from '#device/storage/database/transaction.ts';

/** Beyond these limits, the transaction would block a grade for longer than a full merge does. */
const MAX_EVENTS = 3000;
const MAX_TOUCHED_ROWS = 1000;
const MAX_REPLAYED_ROWS = 100;

const BATCHES_PER_READ = 30;

/**
 * Merges the events, which must be distinct and in log order. Returns the kinds of subjects that have changed, or
 * `null` without writing anything if the fast path doesn't apply.
 */
export async function mergeRecentEvents(
  connection: Connection,
  incomingEvents: readonly LogEvent[],
  memoryModel: MemoryModel,
  newToken: () => string,
): Promise<ReadonlySet<SubjectKind> | null> {
  if (incomingEvents.length === 0) return new Set();
  if (incomingEvents.length > MAX_EVENTS || findClockCorrections(incomingEvents).length > 0) return null;
  const eventsBySubject = groupBySubject(incomingEvents);
  if (eventsBySubject.size > MAX_TOUCHED_ROWS) return null;
  return inWriteTransaction(connection, async (transaction) => {
    const head = await transaction.objectStore('meta').get('head');
    assert(head !== undefined, 'the log has no head');
    const eventCount = head.events + incomingEvents.length;
    if (eventCount > MAX_LOG_EVENTS || !areAllEventsNew(head, incomingEvents)) return null;
    const corrections = await readClockCorrections(transaction);
    if (incomingEvents.some((event) => isSeenByCorrection(event, corrections))) return null;
    const subjectsToReplay = await findSubjectsToReplay(transaction, incomingEvents, [...eventsBySubject.keys()]);
    if (subjectsToReplay === null || subjectsToReplay.size > MAX_REPLAYED_ROWS) return null;

    await requestEach(packBatches(incomingEvents), (batch) => transaction.objectStore('log').add(batch));
    await requestEach(eventsBySubject, async ([subject, subjectEvents]) => {
      if (!subjectsToReplay.has(subject)) return updateRow(transaction, subject, subjectEvents, memoryModel);
      const { kind, key } = parseSubject(subject);
      const row = replaySubject(kind, key, await readSubjectEvents(transaction, subject), corrections, memoryModel);
      return putRow(transaction, subject, row);
    });
    const logEnd = computeLogEndAfterMerge(head, incomingEvents, corrections, newToken);
    await transaction
      .objectStore('meta')
      .put({ ...head, ...logEnd, merges: updateMergeMarks(head, incomingEvents), events: eventCount }, 'head');
    return collectSubjectKinds(eventsBySubject.keys());
  });
}

/**
 * Returns true if a clock correction lists the event as already written. The correction can then move the event, so the
 * event's tick doesn't determine its position.
 */
const isSeenByCorrection = ({ device, seq }: LogEvent, corrections: readonly ClockCorrection[]): boolean =>
  corrections.some(({ seen }) => seq <= (seen.get(device) ?? 0));

/**
 * Returns the touched subjects whose rows need a full replay, because they have a stored event that may sort after an
 * incoming event, or that undoes one. Returns `null` if finding them would mean reading too much of the log.
 */
async function findSubjectsToReplay(
  transaction: WriteTransaction,
  incomingEvents: readonly LogEvent[],
  touchedSubjects: readonly Subject[],
): Promise<ReadonlySet<Subject> | null> {
  const logStore = transaction.objectStore('log');
  const firstTick = incomingEvents[0]?.tick ?? 0;
  const recentEvents: LogEvent[] = [];
  for (let range = IDBKeyRange.lowerBound([firstTick]); ;) {
    const batches: readonly LogBatch[] = await logStore.getAll(range, BATCHES_PER_READ);
    const lastBatch = batches.at(-1);
    if (lastBatch === undefined) break;
    for (const event of unpackBatches(batches)) recentEvents.push(event);
    if (recentEvents.length > MAX_EVENTS) return null;
    range = IDBKeyRange.lowerBound([lastBatch.lastTick, lastBatch.firstId], true);
  }
  // An undo can arrive before the grade that it undoes. Look for such undos by day: a batch is only indexed under a day
  // if it contains an undo.
  const days = touchedSubjects.filter((subject) => parseSubject(subject).kind === 'day');
  const batchesWithUndos = await Promise.all(days.map((day) => logStore.index('subjects').getAll(day)));
  const incomingIds = new Set(incomingEvents.map(({ id }) => id));
  const undos = unpackBatches(batchesWithUndos.flat()).filter(
    (event) => isKnownEvent(event) && event.kind === 'gradeUndone' && incomingIds.has(event.target),
  );
  const affectedSubjects = new Set(
    [...recentEvents.filter(({ tick }) => tick >= firstTick), ...undos].flatMap(getEventSubjects),
  );
  return new Set(touchedSubjects.filter((subject) => affectedSubjects.has(subject)));
}
