/** Updates the rows in the same transaction that changes the log. */
import { assert } from '#base/assert.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { replayLog, replaySubject } from '#study/progress/projections/replay.ts';
import type { CardRow, RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import { hasWritingConflict, writingKinds, type WritingRow } from '#study/progress/writing/writing.ts';
import type { MemoryModel } from '#study/scheduling/memory.ts';
import type { StoredRow } from './schema.ts';
import { readClockCorrections, readSubjectEvents } from './packing.ts';
import { getNativeStore, writeMany, type WriteTransaction } from './transaction.ts';

export function toStoredRow(subject: Subject, row: RowsByKind[SubjectKind]): StoredRow {
  if (isWriting(subject)) return hasWritingConflict(row as WritingRow) ? { subject, row, due: [2] } : { subject, row };
  if (!subject.startsWith('card:')) return { subject, row };
  const { dueDay, isSureAndWrong, isOnlyImported } = row as CardRow;
  if (isOnlyImported) return { subject, row };
  return { subject, row, due: dueDay === null ? [-1] : [isSureAndWrong ? 0 : 1, dueDay] };
}

const isWriting = (subject: Subject): boolean => writingKinds.some((kind) => subject.startsWith(`${kind}:`));

/** Groups events by the subjects that they touch, without changing their order. */
export function groupBySubject(events: readonly LogEvent[]): ReadonlyMap<Subject, readonly ProgressEvent[]> {
  const touched = new Map<Subject, ProgressEvent[]>();
  for (const event of events.filter(isKnownEvent)) {
    for (const subject of getEventSubjects(event)) {
      const known = touched.get(subject);
      if (known === undefined) touched.set(subject, [event]);
      else known.push(event);
    }
  }
  return touched;
}

export function collectSubjectKinds(subjects: Iterable<Subject>): ReadonlySet<SubjectKind> {
  return new Set(Array.from(subjects, (subject) => parseSubject(subject).kind));
}

/**
 * Updates a row with events that this device has just written, in the order of the log. New events sort after
 * everything else in the log, so the reducers can apply them to the stored row. Only an undo needs a replay, because the
 * row already contains the grade that is undone. The events must already be in the log.
 */
export async function updateRow(
  transaction: WriteTransaction,
  subject: Subject,
  added: readonly ProgressEvent[],
  memory: MemoryModel,
): Promise<void> {
  const { kind, key } = parseSubject(subject);
  if (added.some((event) => event.kind === 'gradeUndone')) {
    const corrections = await readClockCorrections(transaction);
    const events = await readSubjectEvents(transaction, subject);
    await putRow(transaction, subject, replaySubject(kind, key, events, corrections, memory));
    return;
  }
  const stored = await transaction.objectStore('rows').get(subject);
  await putRow(transaction, subject, advanced(subject, stored?.row, added, memory));
}

/**
 * Does what `updateRow` does for many subjects, which must be sorted and must have no undo among their events. One
 * request reads all their rows, because a request for each would take as long as the writing.
 */
export async function updateSortedRows(
  transaction: WriteTransaction,
  touched: readonly (readonly [Subject, readonly ProgressEvent[]])[],
  memory: MemoryModel,
): Promise<void> {
  const range = IDBKeyRange.bound(touched[0]?.[0], touched.at(-1)?.[0]);
  const stored = new Map(
    (await transaction.objectStore('rows').getAll(range)).map(({ subject, row }) => [subject, row]),
  );
  const rows = getNativeStore(transaction, 'rows');
  writeMany(touched, ([subject, added]) =>
    rows.put(toStoredRow(subject, advanced(subject, stored.get(subject), added, memory))),
  );
}

function advanced(
  subject: Subject,
  stored: RowsByKind[SubjectKind] | undefined,
  added: readonly ProgressEvent[],
  memory: MemoryModel,
): RowsByKind[SubjectKind] {
  const { kind, key } = parseSubject(subject);
  const row = added.reduce((row, event) => applyEventToRow(kind, key, row, event, memory), stored);
  assert(row !== undefined, 'a subject was touched by no event');
  return row;
}

/** Rebuilds all rows from the whole log, which may be in any order. */
export async function rebuildAllRows(
  transaction: WriteTransaction,
  log: readonly LogEvent[],
  memory: MemoryModel,
): Promise<void> {
  await transaction.objectStore('rows').clear();
  const rows = getNativeStore(transaction, 'rows');
  writeMany([...replayLog(log, memory)], ([subject, row]) => rows.put(toStoredRow(subject, row)));
}

/** Deletes the row if it is `undefined`. */
export function putRow(
  transaction: WriteTransaction,
  subject: Subject,
  row: RowsByKind[SubjectKind] | undefined,
): Promise<unknown> {
  const rows = transaction.objectStore('rows');
  return row === undefined ? rows.delete(subject) : rows.put(toStoredRow(subject, row));
}
