/**
 * Merges events that were written elsewhere into the log. Afterwards, the log has both the old and the new events, and
 * the rows match a full replay. Saving a grade has to wait for any merge transaction, so the transactions avoid reading
 * the whole log where possible. See `database/schema.ts` for the terms used here.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_CLOCK_CORRECTIONS, MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { computeLogEndAfterMerge } from '#study/progress/log/log-end.ts';
import { mergeLogs } from '#study/progress/log/merge.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import { replayLog, type ReplayedRows } from '#study/progress/projections/replay.ts';
import type { Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { isKnownEvent, getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import { unpackBatches } from '#device/storage/log/log-batches.ts';
import { readLogInSlices } from '#device/storage/log/log-slices.ts';
import { loadMemoryModel } from '#device/storage/rows/memory-model.ts';
import { updateMergeMarks } from './merge-marks.ts';
import { mergeRecentEvents } from './merge-recent.ts';
import { packBatches } from '#device/storage/log/packing.ts';
import type { MergeError, MergeReport } from '#device/storage/progress-store.ts';
import { collectSubjectKinds, toStoredRow } from '#device/storage/rows/update-rows.ts';
import type { Connection, LogHead } from '#device/storage/database/schema.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import {
  getNativeStore,
  writeMany,
  inWriteTransaction,
  type WriteTransaction,
} from '#device/storage/database/transaction.ts';

export interface MergeEventsResult {
  readonly report: MergeReport;
  /** The kinds of subjects whose rows have changed. */
  readonly kinds: ReadonlySet<SubjectKind>;
}

interface MergeOptions {
  readonly newToken: () => string;
  /** Called with the progress, from 0 to 1. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
}

interface MergePlan {
  /** The incoming events that aren't in the log yet. */
  readonly newEvents: readonly LogEvent[];
  /** The stored and new events together, unsorted. */
  readonly mergedLog: readonly LogEvent[];
  /** All the rows after the merge. Empty if there are no new events, because nothing is written then. */
  readonly rows: ReplayedRows;
}

/**
 * Implements `ProgressStore.merge`. It tries the fast path in `merge-recent.ts` first, and otherwise replays the log.
 */
export async function mergeEvents(
  connection: Connection,
  events: readonly LogEvent[],
  options: MergeOptions,
): Promise<Result<MergeEventsResult, MergeError>> {
  // Merging with an empty log removes duplicates and detects conflicting events.
  const deduplicateResult = mergeLogs(events, []);
  if (!deduplicateResult.ok) return deduplicateResult;
  const incomingEvents = deduplicateResult.value;
  const memoryModel = await loadMemoryModel();
  const kinds = await mergeRecentEvents(connection, incomingEvents, memoryModel, options.newToken);
  if (kinds !== null) return ok({ report: buildReport(incomingEvents, incomingEvents), kinds });

  // Read and replay the log before starting the transaction, so that the learner can keep grading in the meantime.
  const { head: previousHead, storedEvents } = await readLogWithHead(connection);
  const initialPlan = planMerge(storedEvents, incomingEvents, memoryModel);
  if (!initialPlan.ok) return initialPlan;
  return inWriteTransaction(connection, async (transaction) => {
    const head = await transaction.objectStore('meta').get('head');
    assert(head !== undefined, 'the log has no head');
    // "Late" events are those that this device appended while we were planning. If the log has changed in any other
    // way, plan again inside the transaction.
    const lateEvents = await readEventsAppendedSince(transaction, previousHead, head, storedEvents);
    const plan =
      lateEvents === null
        ? planMerge(unpackBatches(await transaction.objectStore('log').getAll()), incomingEvents, memoryModel)
        : ok(withLateEvents(initialPlan.value, lateEvents, memoryModel));
    if (!plan.ok) return plan;
    const changedKinds = await writePlan(transaction, head, plan.value, options);
    return ok({ report: buildReport(incomingEvents, plan.value.newEvents), kinds: changedKinds });
  });
}

/** Returns all the events in the log, and the head as it was just before they were read. */
async function readLogWithHead(
  connection: Connection,
): Promise<{ readonly head: LogHead; readonly storedEvents: readonly LogEvent[] }> {
  const head = await connection.get('meta', 'head');
  assert(head !== undefined, 'the log has no head');
  const storedEvents: LogEvent[] = [];
  for await (const slice of readLogInSlices(connection)) for (const event of slice) storedEvents.push(event);
  return { head, storedEvents };
}

function planMerge(
  storedEvents: readonly LogEvent[],
  incomingEvents: readonly LogEvent[],
  memoryModel: MemoryModel,
): Result<MergePlan, MergeError> {
  const newEvents = selectNewEvents(storedEvents, incomingEvents);
  if (!newEvents.ok) return newEvents;
  const mergedLog = [...storedEvents, ...newEvents.value];
  return ok({
    newEvents: newEvents.value,
    mergedLog,
    rows: newEvents.value.length === 0 ? new Map() : replayLog(mergedLog, memoryModel),
  });
}

/**
 * Returns the incoming events that aren't in the log yet. Fails if one has the same ID as a stored event but differs
 * from it, or if the log would end up with too many events or clock corrections.
 */
export function selectNewEvents(
  storedEvents: readonly LogEvent[],
  incomingEvents: readonly LogEvent[],
): Result<readonly LogEvent[], MergeError> {
  const storedById = new Map(storedEvents.map((event) => [event.id, event]));
  const conflicts = incomingEvents.filter(
    (event) => storedById.has(event.id) && !isDeepEqual(storedById.get(event.id), event),
  );
  if (conflicts.length > 0) return failed({ kind: 'conflict', ids: conflicts.map(({ id }) => id).sort() });
  const newEvents = incomingEvents.filter(({ id }) => !storedById.has(id));
  if (storedEvents.length + newEvents.length > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const newCorrectionCount = findClockCorrections(newEvents).length;
  if (
    newCorrectionCount > 0 &&
    findClockCorrections(storedEvents).length + newCorrectionCount > MAX_CLOCK_CORRECTIONS
  ) {
    return failed({ kind: 'unknown', message: `a log holds at most ${MAX_CLOCK_CORRECTIONS} clock corrections` });
  }
  return ok(newEvents);
}

/**
 * Returns the events that this device has appended and that aren't in `storedEvents`. `previousHead` is the head from
 * just before `storedEvents` was read. Returns `null` if the log has changed in any other way, or if one of the
 * appended events is a clock correction.
 */
async function readEventsAppendedSince(
  transaction: WriteTransaction,
  previousHead: LogHead,
  head: LogHead,
  storedEvents: readonly LogEvent[],
): Promise<readonly LogEvent[] | null> {
  const appendedCount = head.nextSeq - previousHead.nextSeq;
  const isSameLog = head.device === previousHead.device && head.merges?.count === previousHead.merges?.count;
  if (!isSameLog || head.events !== previousHead.events + appendedCount) return null;
  const isLate = ({ device, seq }: LogEvent): boolean => device === head.device && seq >= previousHead.nextSeq;
  const batches = await transaction.objectStore('log').getAll(IDBKeyRange.lowerBound([previousHead.nextTick]));
  const alreadyReadIds = new Set(storedEvents.filter(isLate).map(({ id }) => id));
  const lateEvents = unpackBatches(batches).filter((event) => isLate(event) && !alreadyReadIds.has(event.id));
  return storedEvents.length + lateEvents.length === head.events && findClockCorrections(lateEvents).length === 0
    ? lateEvents
    : null;
}

/** Updates a plan with events that were appended after it was made, replaying only their subjects. */
function withLateEvents(plan: MergePlan, lateEvents: readonly LogEvent[], memoryModel: MemoryModel): MergePlan {
  if (lateEvents.length === 0 || plan.newEvents.length === 0) return plan;
  const mergedLog = [...plan.mergedLog, ...lateEvents];
  const subjects = new Set(lateEvents.flatMap(getEventSubjects));
  const isRelevant = (event: LogEvent): boolean =>
    event.kind === 'clockCorrected' || getEventSubjects(event).some((subject) => subjects.has(subject));
  const replayedRows = replayLog(mergedLog.filter(isRelevant), memoryModel);
  const rows = new Map(plan.rows);
  for (const subject of subjects) {
    const row = replayedRows.get(subject);
    if (row === undefined) rows.delete(subject);
    else rows.set(subject, row);
  }
  return { ...plan, mergedLog, rows };
}

/** Writes the new events, their rows and the log's head. Returns the kinds of subjects whose rows may have changed. */
async function writePlan(
  transaction: WriteTransaction,
  head: LogHead,
  { newEvents, mergedLog, rows }: MergePlan,
  { newToken, onProgress }: MergeOptions,
): Promise<ReadonlySet<SubjectKind>> {
  if (newEvents.length === 0) return new Set();
  const logStore = getNativeStore(transaction, 'log');
  const rowStore = getNativeStore(transaction, 'rows');
  writeMany(packBatches(newEvents), (batch) => logStore.add(batch));
  // A clock correction from another device can change the order of any two events.
  const isReordered = findClockCorrections(newEvents).length > 0;
  const touchedSubjects: readonly Subject[] = [
    ...new Set((isReordered ? mergedLog : newEvents).flatMap(getEventSubjects)),
  ];
  writeMany(
    touchedSubjects,
    (subject) => {
      const row = rows.get(subject);
      return row === undefined ? rowStore.delete(subject) : rowStore.put(toStoredRow(subject, row));
    },
    (writtenCount) => onProgress?.(writtenCount / touchedSubjects.length),
  );
  // Recompute the next tick from the whole log, because a clock correction can lower it.
  const logEnd = computeLogEndAfterMerge(
    { ...head, nextTick: 0 },
    mergedLog,
    findClockCorrections(mergedLog),
    newToken,
  );
  const merges = updateMergeMarks(head, mergedLog);
  await transaction.objectStore('meta').put({ ...head, ...logEnd, merges, events: mergedLog.length }, 'head');
  return isReordered ? allSubjectKinds : collectSubjectKinds(touchedSubjects);
}

const buildReport = (incomingEvents: readonly LogEvent[], newEvents: readonly LogEvent[]): MergeReport => ({
  added: newEvents.length,
  addedIds: newEvents.map(({ id }) => id),
  alreadyInLog: incomingEvents.length - newEvents.length,
  ofUnknownKind: newEvents.filter((event) => !isKnownEvent(event)).length,
});
