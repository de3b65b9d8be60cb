/** Reads the log in many short transactions, so that a grade never waits for more than one of them. */
import type { LogEvent } from '#study/progress/log/event.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import type { Connection } from './schema.ts';

/** A batch has one event or a hundred, so the size of each slice is chosen from the one before. */
const EVENTS_PER_SLICE = 1000;
const FEWEST_BATCHES = 10;
const MOST_BATCHES = 200;

/** An event that is appended meanwhile may or may not be among the slices. */
export async function* readLogInSlices(connection: Connection): AsyncGenerator<readonly LogEvent[]> {
  let range: IDBKeyRange | null = null;
  for (let count = FEWEST_BATCHES; ;) {
    const batches: readonly LogBatch[] = await connection.getAll('log', range, count);
    const last = batches.at(-1);
    if (last === undefined) return;
    const events = unpackBatches(batches);
    yield events;
    range = IDBKeyRange.lowerBound([last.lastTick, last.firstId], true);
    count = Math.min(MOST_BATCHES, Math.max(FEWEST_BATCHES, Math.round((count * EVENTS_PER_SLICE) / events.length)));
  }
}
