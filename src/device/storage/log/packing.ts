/**
 * Packs events into log batches, and uses the batches' index entries to find all the events for a subject. See
 * `database/schema.ts` for these terms.
 */
import { groupBy } from '#base/group-by.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MAX_UTC_OFFSET_MINUTES } from '#study/progress/log/log-limits.ts';
import { compareText, type ClockCorrection, findClockCorrections } from '#study/progress/log/event-order.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import { isKnownEvent, parseSubject, getEventSubjects } from '#study/progress/projections/subjects.ts';
import { dayStartMs } from '#study/scheduling/study-day.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import type { Transaction } from '#device/storage/database/transaction.ts';

/** A hundred events take about 30 KB. Chromium stores values over 64 KB in separate files, which is much slower. */
const EVENTS_PER_BATCH = 100;
/**
 * Events are only regrouped by subject within a segment of this many consecutive events. That keeps the batches roughly
 * in time order, so a search by time doesn't read the whole log.
 */
const EVENTS_PER_SEGMENT = 20_000;

/**
 * Packs events into batches of up to `EVENTS_PER_BATCH`. A large event gets a batch to itself. The browser keeps an
 * index entry for each subject in a batch, so within each segment, events for the same card are grouped together.
 */
export function packBatches(events: readonly LogEvent[]): readonly LogBatch[] {
  const sortedEvents = [...events].sort((a, b) => a.tick - b.tick);
  const smallEvents = sortedEvents.filter((event) => !isLargeEvent(event));
  return [
    ...splitIntoChunks(smallEvents, EVENTS_PER_SEGMENT).flatMap((segment) =>
      splitIntoChunks(sortBySubject(segment), EVENTS_PER_BATCH),
    ),
    ...splitIntoChunks(sortedEvents.filter(isLargeEvent), 1),
  ].map(packBatch);
}

const MAX_SMALL_EVENT_CHANGES = 10;

/** An event that changes many writings or cards, as in an import, is large enough to fill a batch by itself. */
function isLargeEvent(event: LogEvent): boolean {
  if (!isKnownEvent(event)) return false;
  if (event.kind === 'textsWritten') return event.edits.length > MAX_SMALL_EVENT_CHANGES;
  if (event.kind === 'schedulesImported') return event.cards.length > MAX_SMALL_EVENT_CHANGES;
  return false;
}

/** Builds one batch, with its key and index entries. There must be at least one event. */
export function packBatch(events: readonly LogEvent[]): LogBatch {
  return {
    lastTick: events.reduce((maxTick, { tick }) => Math.max(maxTick, tick), 0),
    firstId: events[0]?.id ?? '',
    events,
    subjects: [...new Set(events.flatMap(getIndexEntries))],
  };
}

/**
 * Returns the index entries for an event: its subjects or, for a clock correction, which has none, its kind.
 *
 * Days aren't indexed, because their events can be found by time, and a batch's hundred events often fall on nearly as
 * many days. An undo is the exception. It can happen on a later day than its grade, so it's indexed under the grade's
 * day.
 */
function getIndexEntries(event: LogEvent): LogBatch['subjects'] {
  if (event.kind === 'clockCorrected') return [event.kind];
  const subjects = getEventSubjects(event);
  return event.kind === 'gradeUndone' ? subjects : subjects.filter((subject) => !subject.startsWith('day:'));
}

/** Returns every event that touches the subject, unsorted. */
export async function readSubjectEvents(transaction: Transaction, subject: Subject): Promise<readonly LogEvent[]> {
  const logStore = transaction.objectStore('log');
  const { kind, key } = parseSubject(subject);
  const batches = await logStore.index('subjects').getAll(subject);
  if (kind === 'day') {
    // Days are only indexed for undos, so search by time too. An event's tick is never before its time, so skip the
    // batches that end before the day began in the earliest time zone.
    const earliestStartMs = dayStartMs(Number(key), MAX_UTC_OFFSET_MINUTES);
    batches.push(...(await logStore.getAll(IDBKeyRange.lowerBound([earliestStartMs]))));
  }
  const eventsById = new Map(unpackBatches(batches).map((event) => [event.id, event]));
  return [...eventsById.values()].filter((event) => getEventSubjects(event).includes(subject));
}

/** Returns all the log's clock corrections, which are needed to sort any of its events. */
export async function readClockCorrections(transaction: Transaction): Promise<readonly ClockCorrection[]> {
  return findClockCorrections(
    unpackBatches(await transaction.objectStore('log').index('subjects').getAll('clockCorrected')),
  );
}

function sortBySubject(events: readonly LogEvent[]): readonly LogEvent[] {
  const groups = groupBy(events, (event) => getIndexEntries(event)[0] ?? '');
  return [...groups].sort(([a], [b]) => compareText(a, b)).flatMap(([, group]) => group);
}

export function splitIntoChunks<Value>(values: readonly Value[], size: number): readonly (readonly Value[])[] {
  return Array.from({ length: Math.ceil(values.length / size) }, (_, index) =>
    values.slice(index * size, (index + 1) * size),
  );
}
