/** Undoes a merge by removing the events that it added, and keeps everything else. */
import { assert } from '#base/assert.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { findClockCorrections, computeNextTick } from '#study/progress/log/event-order.ts';
import { loadMemoryModel } from '#device/storage/rows/memory-model.ts';
import type { Connection } from '#device/storage/database/schema.ts';
import { unpackBatches, type LogBatch } from '#device/storage/log/log-batches.ts';
import { packBatch } from '#device/storage/log/packing.ts';
import { rebuildAllRows } from '#device/storage/rows/update-rows.ts';
import { requestEach, inWriteTransaction, type WriteTransaction } from '#device/storage/database/transaction.ts';

/** `addedIds` comes from a merge report. IDs that are no longer in the log are ignored. */
export async function undoMerge(connection: Connection, addedIds: readonly string[]): Promise<void> {
  const memoryModel = await loadMemoryModel();
  const idsToRemove = new Set(addedIds);
  return inWriteTransaction(connection, async (transaction) => {
    const metaStore = transaction.objectStore('meta');
    const head = await metaStore.get('head');
    assert(head !== undefined, 'the log has no head');
    const batches = await transaction.objectStore('log').getAll();
    const isRemoved = ({ id }: LogEvent): boolean => idsToRemove.has(id);
    await requestEach(
      batches.filter(({ events }) => events.some(isRemoved)),
      (batch) => removeFromBatch(transaction, batch, isRemoved),
    );
    const remainingLog = unpackBatches(batches).filter((event) => !isRemoved(event));
    await rebuildAllRows(transaction, remainingLog, memoryModel);
    // If an event with a future tick was removed, new events no longer need to sort after it.
    await metaStore.put(
      {
        ...head,
        nextTick: computeNextTick(remainingLog, findClockCorrections(remainingLog)),
        events: remainingLog.length,
      },
      'head',
    );
  });
}

/**
 * Removes events from a batch. The remaining events go into a new batch, because a batch's key depends on its events.
 */
async function removeFromBatch(
  transaction: WriteTransaction,
  { lastTick, firstId, events }: LogBatch,
  isRemoved: (event: LogEvent) => boolean,
): Promise<void> {
  const store = transaction.objectStore('log');
  const remainingEvents = events.filter((event) => !isRemoved(event));
  await store.delete([lastTick, firstId]);
  if (remainingEvents.length > 0) await store.add(packBatch(remainingEvents));
}
