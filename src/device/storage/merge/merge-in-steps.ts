/**
 * Merges a large number of events in short transactions, so that a grade during a long sync waits for one transaction
 * at most. After each step, the rows match a full replay of the log, so the merge can be interrupted at any point and
 * repeated. A restore doesn't use this, because it has to be atomic.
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
import { unpackBatches, type LogBatch } from '../log/log-batches.ts';
import { loadMemoryModel } from '../rows/memory-model.ts';
import { updateMergeMarks } from './merge-marks.ts';
import {
  selectNewEvents,
  mergeEvents,
  type MergeOptions,
  readLogWithHead,
  readEventsAppendedSince,
} from './merge-events.ts';
import { packBatches } from '../log/packing.ts';
import type { MergeError } from '../progress-store.ts';
import { toStoredRow } from '../rows/update-rows.ts';
import type { Connection, LogHead } from '../database/schema.ts';
import { inWriteTransaction, getNativeStore, writeMany } from '../database/transaction.ts';

/** The approximate amount that one step writes, measured in events. */
const DEFAULT_STEP_SIZE = 4000;
/** Writing one row takes the browser about as long as writing this many events. */
const ROW_COST_IN_EVENTS = 10;

/** Resolves with the number of events added. If two events have the same ID but differ, nothing is added. */
export async function mergeInSteps(
  connection: Connection,
  events: readonly LogEvent[],
  options: MergeOptions,
  stepSize = DEFAULT_STEP_SIZE,
): Promise<Result<{ readonly added: number }, MergeError>> {
  const incomingEvents = mergeLogs(events, []);
  if (!incomingEvents.ok) return incomingEvents;
  const memoryModel = await loadMemoryModel();
  // If a step finds that the log has changed, other than by this device's own appends, start again with the remaining
  // events.
  for (let addedCount = 0; ;) {
    const { head, storedEvents } = await readLogWithHead(connection);
    const newEvents = selectNewEvents(storedEvents, incomingEvents.value);
    if (!newEvents.ok) return newEvents;
    // A clock correction can change every row, so merge corrections first, while the log is still short.
    const corrections = newEvents.value.filter(({ kind }) => kind === 'clockCorrected');
    if (corrections.length > 0) {
      const correctionResult = await mergeEvents(connection, corrections, { newToken: options.newToken });
      if (!correctionResult.ok) return correctionResult;
      addedCount += correctionResult.value.report.added;
      continue;
    }
    const writeStep = createStepWriter(connection, head, storedEvents, memoryModel, options.newToken);
    let remainingCount = newEvents.value.length;
    for (const step of splitIntoSteps(packBatches(newEvents.value), stepSize)) {
      if (!(await writeStep(step))) break;
      const stepEventCount = unpackBatches(step).length;
      addedCount += stepEventCount;
      remainingCount -= stepEventCount;
      options.onProgress?.(1 - remainingCount / newEvents.value.length);
    }
    if (remainingCount === 0) return ok({ added: addedCount });
  }
}

/**
 * Groups consecutive batches into steps of about `stepSize`. Batches keep each card's events together, so only a few
 * steps have to write the same card's row.
 */
function* splitIntoSteps(batches: readonly LogBatch[], stepSize: number): Generator<readonly LogBatch[]> {
  let step = [] as LogBatch[];
  let eventCount = 0;
  let subjects = new Set<Subject>();
  for (const batch of batches) {
    step.push(batch);
    eventCount += batch.events.length;
    for (const event of batch.events) for (const subject of getEventSubjects(event)) subjects.add(subject);
    if (eventCount + subjects.size * ROW_COST_IN_EVENTS < stepSize) continue;
    yield step;
    [step, eventCount, subjects] = [[], 0, new Set()];
  }
  if (step.length > 0) yield step;
}

/**
 * Returns a function that writes one step. It keeps a copy of the log in memory, so that a step's rows can be computed
 * before the transaction starts. If that copy is stale, the function writes nothing and resolves with false, and
 * mustn't be called again.
 */
function createStepWriter(
  connection: Connection,
  headWhenRead: LogHead,
  storedEvents: readonly LogEvent[],
  memoryModel: MemoryModel,
  newToken: () => string,
): (step: readonly LogBatch[]) => Promise<boolean> {
  let previousHead = headWhenRead;
  const logCopy = [...storedEvents];
  const corrections = findClockCorrections(storedEvents);
  const eventsBySubject = new Map<Subject, LogEvent[]>();
  const lastEventByDevice = new Map<string, LogEvent>();
  /** Adds the events to the two maps above, and returns their subjects. */
  const indexEvents = (events: readonly LogEvent[]): readonly Subject[] => {
    const touchedSubjects = new Set<Subject>();
    for (const event of events) {
      if (event.seq > (lastEventByDevice.get(event.device)?.seq ?? 0)) lastEventByDevice.set(event.device, event);
      for (const subject of getEventSubjects(event)) {
        touchedSubjects.add(subject);
        // Append to the subject's list, or start one if there's none.
        if (eventsBySubject.get(subject)?.push(event) === undefined) eventsBySubject.set(subject, [event]);
      }
    }
    return [...touchedSubjects];
  };
  const computeRow = (subject: Subject) => {
    const { kind, key } = parseSubject(subject);
    return replaySubject(kind, key, eventsBySubject.get(subject) ?? [], corrections, memoryModel);
  };
  indexEvents(storedEvents);

  return (step) => {
    const events = unpackBatches(step);
    const rows = new Map(indexEvents(events).map((subject) => [subject, computeRow(subject)]));
    return inWriteTransaction(connection, async (transaction) => {
      const head = await transaction.objectStore('meta').get('head');
      assert(head !== undefined, 'the log has no head');
      const lateEvents = await readEventsAppendedSince(transaction, previousHead, head, logCopy);
      if (lateEvents === null) return false;
      // If this device has appended events since the last step, recompute any of this step's rows that they affect.
      for (const subject of indexEvents(lateEvents)) if (rows.has(subject)) rows.set(subject, computeRow(subject));
      const logStore = getNativeStore(transaction, 'log');
      const rowStore = getNativeStore(transaction, 'rows');
      writeMany(step, (batch) => logStore.add(batch));
      writeMany([...rows], ([subject, row]) =>
        row === undefined ? rowStore.delete(subject) : rowStore.put(toStoredRow(subject, row)),
      );
      for (const event of [...lateEvents, ...events]) logCopy.push(event);
      const logEnd = computeLogEndAfterMerge(head, events, corrections, newToken);
      previousHead = {
        ...head,
        ...logEnd,
        merges: updateMergeMarks(head, [...lastEventByDevice.values()]),
        events: logCopy.length,
      };
      await transaction.objectStore('meta').put(previousHead, 'head');
      return true;
    });
  };
}
