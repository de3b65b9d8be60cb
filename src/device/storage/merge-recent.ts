/**
 * The usual merge of a sync: another device has added a few events, and they belong at or near the end of the log. Its
 * cost depends on these events and on what this device did in the same time, and not on the size of the log.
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
import { unpackBatches, type LogBatch } from './log-batches.ts';
import { areAllEventsNew, updateMergeMarks } from './merge-marks.ts';
import { readClockCorrections, readSubjectEvents, packBatches } from './packing.ts';
import { groupBySubject, collectSubjectKinds, putRow, updateRow } from './update-rows.ts';
import type { Connection } from './schema.ts';
import { inWriteTransaction, requestEach, type WriteTransaction } from './transaction.ts';

/** Beyond these limits, the transaction would keep a grade waiting for longer than a merge of the whole log does. */
const MOST_EVENTS_HANDLED = 3000;
const MOST_ROWS = 1000;
const MOST_REPLAYED_ROWS = 100;

const BATCHES_PER_READ = 30;

/**
 * `incoming` are distinct and in total order. Returns the kinds of subjects that have changed, or `null` if this is not
 * such a merge, in which case nothing was written.
 */
export async function mergeRecentEvents(
  connection: Connection,
  incoming: readonly LogEvent[],
  memory: MemoryModel,
  newToken: () => string,
): Promise<ReadonlySet<SubjectKind> | null> {
  if (incoming.length === 0) return new Set();
  if (incoming.length > MOST_EVENTS_HANDLED || findClockCorrections(incoming).length > 0) return null;
  const touched = groupBySubject(incoming);
  if (touched.size > MOST_ROWS) return null;
  return inWriteTransaction(connection, async (transaction) => {
    const head = await transaction.objectStore('meta').get('head');
    assert(head !== undefined, 'the log has no head');
    const events = head.events + incoming.length;
    if (events > MAX_LOG_EVENTS || !areAllEventsNew(head, incoming)) return null;
    const corrections = await readClockCorrections(transaction);
    if (incoming.some((event) => isSeen(event, corrections))) return null;
    const contested = await contestedSubjects(transaction, incoming, [...touched.keys()]);
    if (contested === null || contested.size > MOST_REPLAYED_ROWS) return null;

    await requestEach(packBatches(incoming), (batch) => transaction.objectStore('log').add(batch));
    await requestEach(touched, async ([subject, added]) => {
      if (!contested.has(subject)) return updateRow(transaction, subject, added, memory);
      const { kind, key } = parseSubject(subject);
      const row = replaySubject(kind, key, await readSubjectEvents(transaction, subject), corrections, memory);
      return putRow(transaction, subject, row);
    });
    const end = computeLogEndAfterMerge(head, incoming, corrections, newToken);
    await transaction
      .objectStore('meta')
      .put({ ...head, ...end, merges: updateMergeMarks(head, incoming), events }, 'head');
    return collectSubjectKinds(touched.keys());
  });
}

/** A clock correction can move an event that it has seen, so the tick of that event does not tell its place. */
const isSeen = ({ device, seq }: LogEvent, corrections: readonly ClockCorrection[]): boolean =>
  corrections.some(({ seen }) => seq <= (seen.get(device) ?? 0));

/**
 * Those of the `touched` subjects whose rows must be replayed, because the log has an event about them that may sort
 * after an incoming one, or that undoes one. Returns `null` if finding them would mean reading much of the log.
 */
async function contestedSubjects(
  transaction: WriteTransaction,
  incoming: readonly LogEvent[],
  touched: readonly Subject[],
): Promise<ReadonlySet<Subject> | null> {
  const log = transaction.objectStore('log');
  const firstTick = incoming[0]?.tick ?? 0;
  const later: LogEvent[] = [];
  for (let range = IDBKeyRange.lowerBound([firstTick]); ;) {
    const batches: readonly LogBatch[] = await log.getAll(range, BATCHES_PER_READ);
    const last = batches.at(-1);
    if (last === undefined) break;
    for (const event of unpackBatches(batches)) later.push(event);
    if (later.length > MOST_EVENTS_HANDLED) return null;
    range = IDBKeyRange.lowerBound([last.lastTick, last.firstId], true);
  }
  // The index lists a batch under a day only if it has an undo.
  const days = touched.filter((subject) => parseSubject(subject).kind === 'day');
  const withUndos = await Promise.all(days.map((day) => log.index('subjects').getAll(day)));
  const ids = new Set(incoming.map(({ id }) => id));
  const undos = unpackBatches(withUndos.flat()).filter(
    (event) => isKnownEvent(event) && event.kind === 'gradeUndone' && ids.has(event.target),
  );
  const others = new Set([...later.filter(({ tick }) => tick >= firstTick), ...undos].flatMap(getEventSubjects));
  return new Set(touched.filter((subject) => others.has(subject)));
}
