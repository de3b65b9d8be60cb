/** Reads the log in many short transactions, so that saving a grade never waits for more than one of them. */
import type { LogEvent } from '#study/progress/log/event.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import type { Connection } from '#device/storage/database/schema.ts';

/**
 * A batch can hold anything from one event to a hundred, so the number of batches in each slice is adjusted towards
 * this target, based on the previous slice.
 */
const TARGET_EVENTS_PER_SLICE = 1000;
const MIN_BATCHES_PER_SLICE = 10;
const MAX_BATCHES_PER_SLICE = 200;

/**
 * Yields the whole log, in batch key order, which isn't log order. An event that's appended during the read may or may
 * not be included.
 */
export async function* readLogInSlices(connection: Connection): AsyncGenerator<readonly LogEvent[]> {
  let range: IDBKeyRange | null = null;
  for (let batchCount = MIN_BATCHES_PER_SLICE; ;) {
    const batches: readonly LogBatch[] = await connection.getAll('log', range, batchCount);
    const lastBatch = batches.at(-1);
    if (lastBatch === undefined) return;
    const events = unpackBatches(batches);
    yield events;
    range = IDBKeyRange.lowerBound([lastBatch.lastTick, lastBatch.firstId], true);
    batchCount = Math.min(
      MAX_BATCHES_PER_SLICE,
      Math.max(MIN_BATCHES_PER_SLICE, Math.round((batchCount * TARGET_EVENTS_PER_SLICE) / events.length)),
    );
  }
}
