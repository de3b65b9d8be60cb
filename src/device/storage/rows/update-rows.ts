/** Updates the rows in the same transaction that changes the log. See `database/schema.ts` for the terms used here. */
import { assert } from '#base/assert.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { isUndo, replayLog, replaySubject } from '#study/progress/projections/replay.ts';
import type { CardRow, RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import { hasWritingConflict, writingKinds, type WritingRow } from '#study/progress/writing/writing.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import type { StoredRow } from '#device/storage/database/schema.ts';
import { readClockCorrections, readSubjectEvents } from '#device/storage/log/packing.ts';
import { getNativeStore, writeMany, type WriteTransaction } from '#device/storage/database/transaction.ts';

/** Wraps a row with its subject and its key in the `due` index. See `StoredRow.due` for what the keys mean. */
export function toStoredRow(subject: Subject, row: RowsByKind[SubjectKind]): StoredRow {
  if (isWriting(subject)) return hasWritingConflict(row as WritingRow) ? { subject, row, due: [2] } : { subject, row };
  if (!subject.startsWith('card:')) return { subject, row };
  const { dueDay, isSureAndWrong, isOnlyImported } = row as CardRow;
  if (isOnlyImported) return { subject, row };
  return { subject, row, due: dueDay === null ? [-1] : [isSureAndWrong ? 0 : 1, dueDay] };
}

const isWriting = (subject: Subject): boolean => writingKinds.some((kind) => subject.startsWith(`${kind}:`));

/** Groups events by the subjects that they touch, without changing their order. Events of unknown kinds are omitted. */
export function groupBySubject(events: readonly LogEvent[]): ReadonlyMap<Subject, readonly ProgressEvent[]> {
  const eventsBySubject = new Map<Subject, ProgressEvent[]>();
  for (const event of events.filter(isKnownEvent)) {
    for (const subject of getEventSubjects(event)) {
      const subjectEvents = eventsBySubject.get(subject);
      if (subjectEvents === undefined) eventsBySubject.set(subject, [event]);
      else subjectEvents.push(event);
    }
  }
  return eventsBySubject;
}

export function collectSubjectKinds(subjects: Iterable<Subject>): ReadonlySet<SubjectKind> {
  return new Set(Array.from(subjects, (subject) => parseSubject(subject).kind));
}

/**
 * Updates a row with new events, given in log order. They must sort after the subject's other events, as newly appended
 * events always do, so that the reducers can apply them directly to the stored row. Only an undo needs a replay,
 * because the row already includes the undone event. The events must already be in the log.
 */
export async function updateRow(
  transaction: WriteTransaction,
  subject: Subject,
  newEvents: readonly ProgressEvent[],
  memoryModel: MemoryModel,
): Promise<void> {
  const { kind, key } = parseSubject(subject);
  if (newEvents.some(isUndo)) {
    const corrections = await readClockCorrections(transaction);
    const events = await readSubjectEvents(transaction, subject);
    await putRow(transaction, subject, replaySubject(kind, key, events, corrections, memoryModel));
    return;
  }
  const storedRow = await transaction.objectStore('rows').get(subject);
  await putRow(transaction, subject, applyEvents(subject, storedRow?.row, newEvents, memoryModel));
}

/**
 * A bulk version of `updateRow`. The entries must be sorted by subject, and mustn't contain an undo. All the rows are
 * read in one request, because a request for each would take as long as the writes.
 */
export async function updateSortedRows(
  transaction: WriteTransaction,
  sortedEntries: readonly (readonly [Subject, readonly ProgressEvent[]])[],
  memoryModel: MemoryModel,
): Promise<void> {
  const range = IDBKeyRange.bound(sortedEntries[0]?.[0], sortedEntries.at(-1)?.[0]);
  const rowsBySubject = new Map(
    (await transaction.objectStore('rows').getAll(range)).map(({ subject, row }) => [subject, row]),
  );
  const rowStore = getNativeStore(transaction, 'rows');
  writeMany(sortedEntries, ([subject, newEvents]) =>
    rowStore.put(toStoredRow(subject, applyEvents(subject, rowsBySubject.get(subject), newEvents, memoryModel))),
  );
}

function applyEvents(
  subject: Subject,
  initialRow: RowsByKind[SubjectKind] | undefined,
  newEvents: readonly ProgressEvent[],
  memoryModel: MemoryModel,
): RowsByKind[SubjectKind] {
  const { kind, key } = parseSubject(subject);
  const finalRow = newEvents.reduce((row, event) => applyEventToRow(kind, key, row, event, memoryModel), initialRow);
  assert(finalRow !== undefined, 'a subject was touched by no event');
  return finalRow;
}

/** Rebuilds all rows from the whole log, which may be in any order. */
export async function rebuildAllRows(
  transaction: WriteTransaction,
  log: readonly LogEvent[],
  memoryModel: MemoryModel,
): Promise<void> {
  await transaction.objectStore('rows').clear();
  const rowStore = getNativeStore(transaction, 'rows');
  writeMany([...replayLog(log, memoryModel)], ([subject, row]) => rowStore.put(toStoredRow(subject, row)));
}

/** Stores the subject's row, or deletes it if `row` is `undefined`. */
export function putRow(
  transaction: WriteTransaction,
  subject: Subject,
  row: RowsByKind[SubjectKind] | undefined,
): Promise<unknown> {
  const rowStore = transaction.objectStore('rows');
  return row === undefined ? rowStore.delete(subject) : rowStore.put(toStoredRow(subject, row));
}
