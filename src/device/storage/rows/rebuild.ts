/**
 * Rebuilds all rows from the log after an app update has changed the projections. This normally runs in the worker that
 * upgrades the database, but the page is its fallback, so the log is read and replayed in slices. Then one transaction
 * writes the rows that have changed.
 */
import { assert } from '#base/assert.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { findClockCorrections, computeNextTick } from '#study/progress/log/event-order.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import { type ReplayedRows, replayInSlices } from '#study/progress/projections/replay.ts';
import { loadMemoryModel } from './memory-model.ts';
import type { DatabaseDependencies } from '#device/storage/database/database.ts';
import type { Connection, StoredRow } from '#device/storage/database/schema.ts';
import type { LogBatch } from '#device/storage/log/log-batches.ts';
import { packBatch } from '#device/storage/log/packing.ts';
import { findRowChanges } from './row-changes.ts';
import { getNativeStore, inWriteTransaction, writeMany } from '#device/storage/database/transaction.ts';

export interface RebuildOptions extends Pick<DatabaseDependencies, 'setTimer'> {
  readonly onRebuild?: (fraction: number) => void;
}

const BATCHES_PER_SLICE = 100;
const EVENTS_PER_SLICE = 5000;

/** The overall progress, from 0 to 1, at the end of the read and replay phases. Writing takes up the rest. */
const PROGRESS_AFTER_READ = 0.4;
const PROGRESS_AFTER_REPLAY = 0.8;

/** Rebuilds the rows, and starts again if the log changes before they're written. */
export async function rebuildProjections(connection: Connection, options: RebuildOptions): Promise<void> {
  const onProgress = options.onRebuild ?? ((): void => {});
  for (;;) {
    const { events, reindexed: reindexedBatches } = await readLog(connection, (fraction) =>
      onProgress(fraction * PROGRESS_AFTER_READ),
    );
    const onReplayProgress = (fraction: number): void =>
      onProgress(PROGRESS_AFTER_READ + fraction * (PROGRESS_AFTER_REPLAY - PROGRESS_AFTER_READ));
    // The browser fetches the old rows during the replay.
    const oldRowsPromise = readRows(connection);
    const rows = await replayWithPauses(events, options, onReplayProgress);
    if (await replaceRows(connection, await oldRowsPromise, rows, reindexedBatches, events)) return;
  }
}

/**
 * Reads the whole log. `reindexed` has the batches whose index entries have changed, with their new entries. That
 * happens, for example, if this version knows a kind of event that the previous version didn't.
 */
async function readLog(
  connection: Connection,
  onProgress: (fraction: number) => void,
): Promise<{ events: readonly LogEvent[]; reindexed: readonly LogBatch[] }> {
  const totalEvents = (await connection.get('meta', 'head'))?.events ?? 0;
  const events: LogEvent[] = [];
  const reindexedBatches: LogBatch[] = [];
  for (let lastKey: readonly [number, string] = [0, '']; ;) {
    const slice = await connection.getAll('log', IDBKeyRange.lowerBound(lastKey, true), BATCHES_PER_SLICE);
    for (const batch of slice) {
      events.push(...batch.events);
      const repackedBatch = packBatch(batch.events);
      if (repackedBatch.subjects.join(' ') !== batch.subjects.join(' ')) reindexedBatches.push(repackedBatch);
      lastKey = [batch.lastTick, batch.firstId];
    }
    onProgress(Math.min(1, events.length / Math.max(1, totalEvents)));
    if (slice.length < BATCHES_PER_SLICE) return { events, reindexed: reindexedBatches };
  }
}

/**
 * Returns the stored rows, or `null` if they can't be read, in which case they're all replaced. It's safe to read them
 * before the write transaction, because only a rebuild writes to rows from an older version.
 */
function readRows(connection: Connection): Promise<readonly StoredRow[] | null> {
  return connection.getAll('rows').catch(() => null);
}

async function replayWithPauses(
  events: readonly LogEvent[],
  { setTimer }: Pick<DatabaseDependencies, 'setTimer'>,
  onProgress: (fraction: number) => void,
): Promise<ReplayedRows> {
  const replay = replayInSlices(events, await loadMemoryModel(), EVENTS_PER_SLICE);
  for (;;) {
    const step = replay.next();
    if (step.done) return step.value;
    onProgress(step.value / events.length);
    await new Promise<void>((resolve) => void setTimer(resolve, 0));
  }
}

/**
 * Writes the rows that have changed and the reindexed batches. Resolves with false, without writing, if the number of
 * events has changed since the log was read. The rebuild then has to start again.
 */
function replaceRows(
  connection: Connection,
  oldRows: readonly StoredRow[] | null,
  rebuiltRows: ReplayedRows,
  reindexedBatches: readonly LogBatch[],
  eventsRead: readonly LogEvent[],
): Promise<boolean> {
  const nextTick = computeNextTick(eventsRead, findClockCorrections(eventsRead));
  const { removedSubjects, changedRows } = findRowChanges(oldRows ?? [], rebuiltRows);
  return inWriteTransaction(connection, async (transaction) => {
    const metaStore = transaction.objectStore('meta');
    const head = await metaStore.get('head');
    assert(head !== undefined, 'the log has no head');
    // Another tab has already rebuilt the rows.
    if (head.projection === projectionVersion) return true;
    if (head.events !== eventsRead.length) return false;
    const rowStore = getNativeStore(transaction, 'rows');
    const logStore = getNativeStore(transaction, 'log');
    if (oldRows === null) rowStore.clear();
    writeMany(removedSubjects, (subject) => rowStore.delete(subject));
    writeMany(changedRows, (storedRow) => rowStore.put(storedRow));
    writeMany(reindexedBatches, (batch) => logStore.put(batch));
    await metaStore.put({ ...head, nextTick, projection: projectionVersion }, 'head');
    return true;
  });
}
