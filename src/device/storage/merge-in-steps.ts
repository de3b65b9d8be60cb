/**
 * Merges many events in short transactions, so that a grade during a long sync waits for only one of them. After each
 * step the rows are what a replay of the log gives, so the merge may be cut off anywhere and repeated. A restore does
 * not use this, because it must be taken whole or not at all.
 */
import { assert } from '#base/assert.ts';
import { ok, type Result } from '#base/result.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { computeLogEndAfterMerge } from '#study/progress/log/log-end.ts';
import { mergeLogs } from '#study/progress/log/merge.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import { replaySubject } from '#study/progress/projections/replay.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import { parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import { loadMemoryModel } from './memory-model.ts';
import { updateMergeMarks } from './merge-marks.ts';
import {
  selectNewEvents,
  mergeEvents,
  type MergeOptions,
  readLogWithHead,
  readEventsAppendedSince,
} from './merge-events.ts';
import { packBatches } from './packing.ts';
import type { MergeError } from './progress-store.ts';
import { toStoredRow } from './update-rows.ts';
import type { Connection, LogHead } from './schema.ts';
import { inWriteTransaction, getNativeStore, writeMany } from './transaction.ts';

/** What one step may write, counted in events. A row takes the browser about as long as this many events. */
const STEP_SIZE = 4000;
const EVENTS_PER_ROW = 10;

/** Resolves with the number of events that were added. If two events with the same id differ, it adds none. */
export async function mergeInSteps(
  connection: Connection,
  events: readonly LogEvent[],
  options: MergeOptions,
  stepSize = STEP_SIZE,
): Promise<Result<{ readonly added: number }, MergeError>> {
  const incoming = mergeLogs(events, []);
  if (!incoming.ok) return incoming;
  const memory = await loadMemoryModel();
  // We begin again with the rest whenever the log has changed by more than the learner's own answers.
  for (let added = 0; ;) {
    const { head, stored } = await readLogWithHead(connection);
    const fresh = selectNewEvents(stored, incoming.value);
    if (!fresh.ok) return fresh;
    // A clock correction can change every row, so the corrections come first, while the log is still short.
    const corrections = fresh.value.filter(({ kind }) => kind === 'clockCorrected');
    if (corrections.length > 0) {
      const corrected = await mergeEvents(connection, corrections, { newToken: options.newToken });
      if (!corrected.ok) return corrected;
      added += corrected.value.report.added;
      continue;
    }
    const write = stepWriter(connection, head, stored, memory, options.newToken);
    let left = fresh.value.length;
    for (const step of stepsOf(packBatches(fresh.value), stepSize)) {
      if (!(await write(step))) break;
      const count = unpackBatches(step).length;
      added += count;
      left -= count;
      options.onProgress?.(1 - left / fresh.value.length);
    }
    if (left === 0) return ok({ added });
  }
}

/** The batches hold the events of one card side by side, so few steps write the same card's row. */
function* stepsOf(batches: readonly LogBatch[], stepSize: number): Generator<readonly LogBatch[]> {
  let step = [] as LogBatch[];
  let events = 0;
  let rows = new Set<Subject>();
  for (const batch of batches) {
    step.push(batch);
    events += batch.events.length;
    for (const event of batch.events) for (const subject of getEventSubjects(event)) rows.add(subject);
    if (events + rows.size * EVENTS_PER_ROW < stepSize) continue;
    yield step;
    [step, events, rows] = [[], 0, new Set()];
  }
  if (step.length > 0) yield step;
}

/**
 * Keeps a copy of the log in memory, from which the rows of a step are computed before its transaction begins. The
 * function that it returns resolves with false, and writes nothing, once that copy is out of date.
 */
function stepWriter(
  connection: Connection,
  headWhenRead: LogHead,
  stored: readonly LogEvent[],
  memory: MemoryModel,
  newToken: () => string,
): (step: readonly LogBatch[]) => Promise<boolean> {
  let before = headWhenRead;
  const log = [...stored];
  const corrections = findClockCorrections(stored);
  const bySubject = new Map<Subject, LogEvent[]>();
  const lastByDevice = new Map<string, LogEvent>();
  /** Returns the subjects of the events. */
  const note = (events: readonly LogEvent[]): readonly Subject[] => {
    const touched = new Set<Subject>();
    for (const event of events) {
      if (event.seq > (lastByDevice.get(event.device)?.seq ?? 0)) lastByDevice.set(event.device, event);
      for (const subject of getEventSubjects(event)) {
        touched.add(subject);
        if (bySubject.get(subject)?.push(event) === undefined) bySubject.set(subject, [event]);
      }
    }
    return [...touched];
  };
  const rowOf = (subject: Subject) => {
    const { kind, key } = parseSubject(subject);
    return replaySubject(kind, key, bySubject.get(subject) ?? [], corrections, memory);
  };
  note(stored);

  return (step) => {
    const events = unpackBatches(step);
    const rows = new Map(note(events).map((subject) => [subject, rowOf(subject)]));
    return inWriteTransaction(connection, async (transaction) => {
      const head = await transaction.objectStore('meta').get('head');
      assert(head !== undefined, 'the log has no head');
      const late = await readEventsAppendedSince(transaction, before, head, log);
      if (late === null) return false;
      for (const subject of note(late)) if (rows.has(subject)) rows.set(subject, rowOf(subject));
      const logStore = getNativeStore(transaction, 'log');
      const rowStore = getNativeStore(transaction, 'rows');
      writeMany(step, (batch) => logStore.add(batch));
      writeMany([...rows], ([subject, row]) =>
        row === undefined ? rowStore.delete(subject) : rowStore.put(toStoredRow(subject, row)),
      );
      for (const event of [...late, ...events]) log.push(event);
      const end = computeLogEndAfterMerge(head, events, corrections, newToken);
      before = { ...head, ...end, merges: updateMergeMarks(head, [...lastByDevice.values()]), events: log.length };
      await transaction.objectStore('meta').put(before, 'head');
      return true;
    });
  };
}
