/** Undoes a merge: removes the events that it added, and keeps everything else. */
import { assert } from '#base/assert.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { findClockCorrections, computeNextTick } from '#study/progress/log/event-order.ts';
import { loadMemoryModel } from './memory-model.ts';
import type { Connection } from './schema.ts';
import { unpackBatches, type LogBatch } from './log-batches.ts';
import { packBatch } from './packing.ts';
import { rebuildAllRows } from './update-rows.ts';
import { requestEach, inWriteTransaction, type WriteTransaction } from './transaction.ts';

/** `ids` are the `addedIds` of a merge report. Ids of events that are no longer in the log are ignored. */
export async function undoMerge(connection: Connection, ids: readonly string[]): Promise<void> {
  const memory = await loadMemoryModel();
  const removed = new Set(ids);
  return inWriteTransaction(connection, async (transaction) => {
    const meta = transaction.objectStore('meta');
    const head = await meta.get('head');
    assert(head !== undefined, 'the log has no head');
    const batches = await transaction.objectStore('log').getAll();
    const isRemoved = ({ id }: LogEvent): boolean => removed.has(id);
    await requestEach(
      batches.filter(({ events }) => events.some(isRemoved)),
      (batch) => removeFromBatch(transaction, batch, isRemoved),
    );
    const log = unpackBatches(batches).filter((event) => !isRemoved(event));
    await rebuildAllRows(transaction, log, memory);
    // If an event from the future was removed, new events no longer need to sort after it.
    await meta.put({ ...head, nextTick: computeNextTick(log, findClockCorrections(log)), events: log.length }, 'head');
  });
}

/**
 * Removes events from a batch. The remaining events get a new batch, because its key depends on the events in it.
 */
async function removeFromBatch(
  transaction: WriteTransaction,
  { lastTick, firstId, events }: LogBatch,
  isRemoved: (event: LogEvent) => boolean,
): Promise<void> {
  const store = transaction.objectStore('log');
  const remaining = events.filter((event) => !isRemoved(event));
  await store.delete([lastTick, firstId]);
  if (remaining.length > 0) await store.add(packBatch(remaining));
}
