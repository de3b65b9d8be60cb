/**
 * Merges events that were written elsewhere into the log. Afterwards, the log holds the old events and the new ones,
 * and the rows are what a replay of it gives. A grade has to wait for every transaction of a merge, so none of them
 * reads the whole log if that can be avoided.
 */
import { assert } from '#base/assert.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_CLOCK_CORRECTIONS, MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { computeLogEndAfterMerge } from '#study/progress/log/log-end.ts';
import { isJsonEqual, mergeLogs } from '#study/progress/log/merge.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import { replayLog, type ReplayedRows } from '#study/progress/projections/replay.ts';
import type { Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { isKnownEvent, getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import { unpackBatches } from './log-batches.ts';
import { readLogInSlices } from './log-slices.ts';
import { loadMemoryModel } from './memory-model.ts';
import { updateMergeMarks } from './merge-marks.ts';
import { mergeRecentEvents } from './merge-recent.ts';
import { packBatches } from './packing.ts';
import type { MergeError, MergeReport } from './progress-store.ts';
import { collectSubjectKinds, toStoredRow } from './update-rows.ts';
import type { Connection, LogHead } from './schema.ts';
import { allSubjectKinds } from './subject-kinds.ts';
import { getNativeStore, writeMany, inWriteTransaction, type WriteTransaction } from './transaction.ts';

export interface MergeEventsResult {
  readonly report: MergeReport;
  /** The kinds of subjects whose rows have changed. */
  readonly kinds: ReadonlySet<SubjectKind>;
}

export interface MergeOptions {
  readonly newToken: () => string;
  /** Called with the fraction that is done, 0 to 1. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
}

/** What a merge is going to write. */
interface Plan {
  /** The incoming events that the log lacks. */
  readonly fresh: readonly LogEvent[];
  /** The log after the merge. */
  readonly union: readonly LogEvent[];
  readonly rows: ReplayedRows;
}

export async function mergeEvents(
  connection: Connection,
  events: readonly LogEvent[],
  options: MergeOptions,
): Promise<Result<MergeEventsResult, MergeError>> {
  // Merging with an empty log removes duplicates, and finds events that contradict each other.
  const distinct = mergeLogs(events, []);
  if (!distinct.ok) return distinct;
  const incoming = distinct.value;
  const memory = await loadMemoryModel();
  const kinds = await mergeRecentEvents(connection, incoming, memory, options.newToken);
  if (kinds !== null) return ok({ report: reportOf(incoming, incoming), kinds });

  // The log is read and replayed before the transaction begins, so that the learner can go on grading meanwhile.
  const { head: before, stored } = await readLogWithHead(connection);
  const early = planMerge(stored, incoming, memory);
  if (!early.ok) return early;
  return inWriteTransaction(connection, async (transaction) => {
    const head = await transaction.objectStore('meta').get('head');
    assert(head !== undefined, 'the log has no head');
    const late = await readEventsAppendedSince(transaction, before, head, stored);
    const plan =
      late === null
        ? planMerge(unpackBatches(await transaction.objectStore('log').getAll()), incoming, memory)
        : ok(withLateEvents(early.value, late, memory));
    if (!plan.ok) return plan;
    const changed = await write(transaction, head, plan.value, options);
    return ok({ report: reportOf(incoming, plan.value.fresh), kinds: changed });
  });
}

/** The events of the log, and its head from before they were read. */
export async function readLogWithHead(
  connection: Connection,
): Promise<{ readonly head: LogHead; readonly stored: readonly LogEvent[] }> {
  const head = await connection.get('meta', 'head');
  assert(head !== undefined, 'the log has no head');
  const stored: LogEvent[] = [];
  for await (const slice of readLogInSlices(connection)) for (const event of slice) stored.push(event);
  return { head, stored };
}

function planMerge(
  stored: readonly LogEvent[],
  incoming: readonly LogEvent[],
  memory: MemoryModel,
): Result<Plan, MergeError> {
  const fresh = selectNewEvents(stored, incoming);
  if (!fresh.ok) return fresh;
  const union = [...stored, ...fresh.value];
  return ok({ fresh: fresh.value, union, rows: fresh.value.length === 0 ? new Map() : replayLog(union, memory) });
}

/** The incoming events that the log lacks, unless it cannot take them. */
export function selectNewEvents(
  stored: readonly LogEvent[],
  incoming: readonly LogEvent[],
): Result<readonly LogEvent[], MergeError> {
  const known = new Map(stored.map((event) => [event.id, event]));
  const conflicts = incoming.filter((event) => known.has(event.id) && !isJsonEqual(known.get(event.id), event));
  if (conflicts.length > 0) return failed({ kind: 'conflict', ids: conflicts.map(({ id }) => id).sort() });
  const fresh = incoming.filter(({ id }) => !known.has(id));
  if (stored.length + fresh.length > MAX_LOG_EVENTS) return failed({ kind: 'too-many-events' });
  const newCorrections = findClockCorrections(fresh).length;
  if (newCorrections > 0 && findClockCorrections(stored).length + newCorrections > MAX_CLOCK_CORRECTIONS) {
    return failed({ kind: 'unknown', message: `a log holds at most ${MAX_CLOCK_CORRECTIONS} clock corrections` });
  }
  return ok(fresh);
}

/**
 * The events that this device has appended since `stored` was read, which began when the head was `before`. Returns
 * `null` if the log has changed in another way, or if one of them corrects the clock.
 */
export async function readEventsAppendedSince(
  transaction: WriteTransaction,
  before: LogHead,
  head: LogHead,
  stored: readonly LogEvent[],
): Promise<readonly LogEvent[] | null> {
  const appended = head.nextSeq - before.nextSeq;
  const isSameLog = head.device === before.device && head.merges?.count === before.merges?.count;
  if (!isSameLog || head.events !== before.events + appended) return null;
  const isLate = ({ device, seq }: LogEvent): boolean => device === head.device && seq >= before.nextSeq;
  const batches = await transaction.objectStore('log').getAll(IDBKeyRange.lowerBound([before.nextTick]));
  const read = new Set(stored.filter(isLate).map(({ id }) => id));
  const late = unpackBatches(batches).filter((event) => isLate(event) && !read.has(event.id));
  return stored.length + late.length === head.events && findClockCorrections(late).length === 0 ? late : null;
}

/** Brings a plan up to date by replaying only the subjects of the late events. */
function withLateEvents(plan: Plan, late: readonly LogEvent[], memory: MemoryModel): Plan {
  if (late.length === 0 || plan.fresh.length === 0) return plan;
  const union = [...plan.union, ...late];
  const subjects = new Set(late.flatMap(getEventSubjects));
  const matters = (event: LogEvent): boolean =>
    event.kind === 'clockCorrected' || getEventSubjects(event).some((subject) => subjects.has(subject));
  const replayed = replayLog(union.filter(matters), memory);
  const rows = new Map(plan.rows);
  for (const subject of subjects) {
    const row = replayed.get(subject);
    if (row === undefined) rows.delete(subject);
    else rows.set(subject, row);
  }
  return { ...plan, union, rows };
}

/** Returns the kinds of subjects whose rows have changed. */
async function write(
  transaction: WriteTransaction,
  head: LogHead,
  { fresh, union, rows }: Plan,
  { newToken, onProgress }: MergeOptions,
): Promise<ReadonlySet<SubjectKind>> {
  if (fresh.length === 0) return new Set();
  const log = getNativeStore(transaction, 'log');
  const rowStore = getNativeStore(transaction, 'rows');
  writeMany(packBatches(fresh), (batch) => log.add(batch));
  // A clock correction from another device can change the order of any two events.
  const isReordered = findClockCorrections(fresh).length > 0;
  const touched: readonly Subject[] = [...new Set((isReordered ? union : fresh).flatMap(getEventSubjects))];
  writeMany(
    touched,
    (subject) => {
      const row = rows.get(subject);
      return row === undefined ? rowStore.delete(subject) : rowStore.put(toStoredRow(subject, row));
    },
    (written) => onProgress?.(written / touched.length),
  );
  // The next tick is computed anew from the whole log, because a clock correction can make it smaller.
  const end = computeLogEndAfterMerge({ ...head, nextTick: 0 }, union, findClockCorrections(union), newToken);
  const merges = updateMergeMarks(head, union);
  await transaction.objectStore('meta').put({ ...head, ...end, merges, events: union.length }, 'head');
  return isReordered ? allSubjectKinds : collectSubjectKinds(touched);
}

const reportOf = (incoming: readonly LogEvent[], fresh: readonly LogEvent[]): MergeReport => ({
  added: fresh.length,
  addedIds: fresh.map(({ id }) => id),
  alreadyInLog: incoming.length - fresh.length,
  ofUnknownKind: fresh.filter((event) => !isKnownEvent(event)).length,
});
