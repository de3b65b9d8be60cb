/**
 * Computes rows from the log: either all rows in one pass, or the row of one subject from its own events. Both give the
 * same rows as appending the events one by one. Events that this version does not know are skipped.
 */
import type { MemoryModel } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { type ClockCorrection, findClockCorrections, sortEvents } from '#study/progress/log/event-order.ts';
import { applyEventToRow } from './projections.ts';
import type { RowsByKind, Subject, SubjectKind } from './rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from './subjects.ts';

/** All rows that a log gives, by subject. */
export type ReplayedRows = ReadonlyMap<Subject, RowsByKind[SubjectKind]>;

/**
 * Computes the row of one subject from all events that touch it, in any order, and all clock corrections of the log.
 * Returns `undefined` if no event is left after undoing.
 */
export function replaySubject<Kind extends SubjectKind>(
  kind: Kind,
  key: string,
  events: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
  memory: MemoryModel,
): RowsByKind[Kind] | undefined {
  let row: RowsByKind[Kind] | undefined;
  for (const event of listEffectiveEvents(events, corrections)) row = applyEventToRow(kind, key, row, event, memory);
  return row;
}

/** Computes every row of a log, which may be in any order. */
export function replayLog(events: readonly LogEvent[], memory: MemoryModel): ReplayedRows {
  const replaying = replayInSlices(events, memory, Number.POSITIVE_INFINITY);
  for (;;) {
    const step = replaying.next();
    if (step.done) return step.value;
  }
}

/**
 * Like `replay`, but pauses after every `eventsPerSlice` events and yields how many are done, so that the page can
 * respond in between.
 */
export function* replayInSlices(
  events: readonly LogEvent[],
  memory: MemoryModel,
  eventsPerSlice: number,
): Generator<number, ReplayedRows> {
  const rows = new Map<Subject, Growing>();
  let done = 0;
  for (const event of listEffectiveEvents(events, findClockCorrections(events))) {
    for (const subject of getEventSubjects(event)) {
      const growing = rows.get(subject) ?? { ...parseSubject(subject), row: undefined };
      if (growing.row === undefined) rows.set(subject, growing);
      growing.row = applyEventToRow(growing.kind, growing.key, growing.row, event, memory);
    }
    if (++done % eventsPerSlice === 0) yield done;
  }
  return new Map(Array.from(rows, ([subject, { row }]) => [subject, row as RowsByKind[SubjectKind]]));
}

/** A row while events are being applied to it. `row` is undefined only until the first event has been applied. */
interface Growing {
  readonly kind: SubjectKind;
  readonly key: string;
  row: RowsByKind[SubjectKind] | undefined;
}

/**
 * The events that this version knows, in total order, without undos and without the grades that they undo, even if an
 * undo sorts before its grade. An undo only counts if it also names the card and the day of the grade, so that the
 * card's row and the day's row always agree on it.
 */
export function listEffectiveEvents(
  events: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
): readonly ProgressEvent[] {
  const known = events.filter(isKnownEvent);
  const undone = new Set<string>();
  for (const event of known) if (event.kind === 'gradeUndone') undone.add(`${event.target} ${event.day} ${event.card}`);
  const isKept = (event: ProgressEvent): boolean => {
    if (event.kind === 'gradeUndone') return false;
    if (event.kind !== 'cardGraded' || undone.size === 0) return true;
    return !undone.has(`${event.id} ${toStudyDay(event)} ${event.card}`);
  };
  return sortEvents(known.filter(isKept), corrections);
}
