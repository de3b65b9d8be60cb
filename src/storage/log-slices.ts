/** Reads the log in many short transactions, so that a grade never waits for more than one of them. */
import type { LogEvent } from '#progress/event.ts';
import { eventsIn, type LogRecord } from './log-records.ts';
import type { Connection } from './schema.ts';

/** A record has one event or a hundred, so the size of each slice is chosen from the one before. */
const EVENTS_PER_SLICE = 1000;
const FEWEST_RECORDS = 10;
const MOST_RECORDS = 200;

/** An event that is recorded meanwhile may or may not be among the slices. */
export async function* logInSlices(connection: Connection): AsyncGenerator<readonly LogEvent[]> {
  let range: IDBKeyRange | null = null;
  for (let count = FEWEST_RECORDS; ;) {
    const records: readonly LogRecord[] = await connection.getAll('log', range, count);
    const last = records.at(-1);
    if (last === undefined) return;
    const events = eventsIn(records);
    yield events;
    range = IDBKeyRange.lowerBound([last.lastTick, last.firstId], true);
    count = Math.min(MOST_RECORDS, Math.max(FEWEST_RECORDS, Math.round((count * EVENTS_PER_SLICE) / events.length)));
  }
}
