/**
 * Packs events into the batches of the log, and finds all events of a subject with the index entries that each batch
 * has.
 */
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_UTC_OFFSET_MINUTES } from '#study/progress/log/log-limits.ts';
import { compareText, type ClockCorrection, findClockCorrections } from '#study/progress/log/event-order.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import type { Transaction } from './transaction.ts';

/**
 * A hundred events take about 30 KB. Chromium stores a value of more than 64 KB in a file of its own, which takes much
 * longer.
 */
const EVENTS_PER_BATCH = 100;
/** We pack the log in stretches of this many events, so that a search by time does not have to read all of it. */
const EVENTS_PER_STRETCH = 20_000;

/**
 * Packs many events into few batches. The browser keeps an index entry for each subject in a batch, so events of the
 * same card are put together, separately for each stretch of the log.
 */
export function packBatches(events: readonly LogEvent[]): readonly LogBatch[] {
  const byTick = [...events].sort((one, other) => one.tick - other.tick);
  const small = byTick.filter((event) => !isBatch(event));
  return [
    ...splitIntoChunks(small, EVENTS_PER_STRETCH).flatMap((stretch) =>
      splitIntoChunks(sortedBySubject(stretch), EVENTS_PER_BATCH),
    ),
    ...splitIntoChunks(byTick.filter(isBatch), 1),
  ].map(packBatch);
}

const MOST_CHANGES_OF_SMALL_EVENT = 10;

/** An event that changes many texts or cards, as in an import, is large enough to fill a batch by itself. */
function isBatch(event: LogEvent): boolean {
  if (!isKnownEvent(event)) return false;
  if (event.kind === 'textsWritten') return event.edits.length > MOST_CHANGES_OF_SMALL_EVENT;
  if (event.kind === 'schedulesImported') return event.cards.length > MOST_CHANGES_OF_SMALL_EVENT;
  return false;
}

/** Packs events that are written together into one batch. There must be at least one event. */
export function packBatch(events: readonly LogEvent[]): LogBatch {
  return {
    lastTick: events.reduce((last, { tick }) => Math.max(last, tick), 0),
    firstId: events[0]?.id ?? '',
    events,
    subjects: [...new Set(events.flatMap(indexEntriesOf))],
  };
}

/**
 * The index entries by which an event is found: its subjects or, for a clock correction, which has no subjects, its
 * kind. Days are not in the index, because their events can be found by time, and the hundred events of a batch often
 * fall on nearly as many days. An undo is the exception: it can happen on a later day than its grade, so it is found by
 * the day of the grade.
 */
function indexEntriesOf(event: LogEvent): LogBatch['subjects'] {
  if (event.kind === 'clockCorrected') return [event.kind];
  const subjects = getEventSubjects(event);
  return event.kind === 'gradeUndone' ? subjects : subjects.filter((subject) => !subject.startsWith('day:'));
}

/** All events of a subject. */
export async function readSubjectEvents(transaction: Transaction, subject: Subject): Promise<readonly LogEvent[]> {
  const log = transaction.objectStore('log');
  const { kind, key } = parseSubject(subject);
  const batches = await log.index('subjects').getAll(subject);
  if (kind === 'day') {
    // An event's tick is never before its time, so batches that end before the day began can be skipped.
    const earliest = dayStartMs(Number(key), MAX_UTC_OFFSET_MINUTES);
    batches.push(...(await log.getAll(IDBKeyRange.lowerBound([earliest]))));
  }
  const events = new Map(unpackBatches(batches).map((event) => [event.id, event]));
  return [...events.values()].filter((event) => getEventSubjects(event).includes(subject));
}

/** All clock corrections of the log, which are needed to put any of its events in order. */
export async function readClockCorrections(transaction: Transaction): Promise<readonly ClockCorrection[]> {
  return findClockCorrections(
    unpackBatches(await transaction.objectStore('log').index('subjects').getAll('clockCorrected')),
  );
}

function sortedBySubject(events: readonly LogEvent[]): readonly LogEvent[] {
  const subjects = new Map(events.map((event) => [event, indexEntriesOf(event)[0] ?? '']));
  return [...events].sort((one, other) => compareText(subjects.get(one) ?? '', subjects.get(other) ?? ''));
}

export function splitIntoChunks<Value>(values: readonly Value[], size: number): readonly (readonly Value[])[] {
  return Array.from({ length: Math.ceil(values.length / size) }, (_, index) =>
    values.slice(index * size, (index + 1) * size),
  );
}
