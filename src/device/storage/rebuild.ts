/**
 * Rebuilds all rows from the log after an update has changed how they are made. The log is read in slices and, where
 * possible, replayed off the main thread. Then one transaction writes the rows that have changed, which are usually few.
 */
import { assert } from '#base/assert.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { findClockCorrections, computeNextTick } from '#study/progress/log/event-order.ts';
import { projectionVersion } from '#study/progress/projections/projection-version.ts';
import { type ReplayedRows, replayInSlices } from '#study/progress/projections/replay.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import { loadMemoryModel } from './memory-model.ts';
import type { DatabaseDependencies } from './database.ts';
import type { Connection, StoredRow } from './schema.ts';
import type { LogBatch } from './log-batches.ts';
import { packBatch } from './packing.ts';
import { toStoredRow } from './update-rows.ts';
import { requestEach, inWriteTransaction } from './transaction.ts';

/** Replays a log in a worker. Resolves with `null` if that is not possible. */
export type ReplayInWorker = (
  events: readonly LogEvent[],
  onProgress: (fraction: number) => void,
) => Promise<ReplayedRows | null>;

export interface RebuildOptions extends Pick<DatabaseDependencies, 'setTimer'> {
  readonly replayInWorker?: ReplayInWorker;
  readonly onRebuild?: (fraction: number) => void;
}

const BATCHES_PER_SLICE = 100;
const EVENTS_PER_SLICE = 5000;

/** Reading and replaying take the progress, which goes from 0 to 1, this far. Writing does the rest. */
const READING_ENDS_AT = 0.4;
const REPLAY_ENDS_AT = 0.8;

export async function rebuildProjections(connection: Connection, options: RebuildOptions): Promise<void> {
  const onProgress = options.onRebuild ?? ((): void => {});
  for (;;) {
    const { events, reindexed } = await readLog(connection, (fraction) => onProgress(fraction * READING_ENDS_AT));
    const onReplayProgress = (fraction: number): void =>
      onProgress(READING_ENDS_AT + fraction * (REPLAY_ENDS_AT - READING_ENDS_AT));
    // The old rows are read while the worker replays.
    const old = readRows(connection);
    const rows =
      (await options.replayInWorker?.(events, onReplayProgress)) ??
      (await replayOnThisThread(events, options, onReplayProgress));
    if (await replaceRows(connection, await old, rows, reindexed, events)) break;
  }
  onProgress(1);
}

/**
 * Reads the log. `reindexed` are the batches whose index entries have changed, with their new entries. They change, for
 * example, if this version knows a kind of event that the older version did not know.
 */
async function readLog(
  connection: Connection,
  onProgress: (fraction: number) => void,
): Promise<{ events: readonly LogEvent[]; reindexed: readonly LogBatch[] }> {
  const total = (await connection.get('meta', 'head'))?.events ?? 0;
  const events: LogEvent[] = [];
  const reindexed: LogBatch[] = [];
  for (let last: readonly [number, string] = [0, '']; ;) {
    const slice = await connection.getAll('log', IDBKeyRange.lowerBound(last, true), BATCHES_PER_SLICE);
    for (const batch of slice) {
      events.push(...batch.events);
      const repacked = packBatch(batch.events);
      if (repacked.subjects.join(' ') !== batch.subjects.join(' ')) reindexed.push(repacked);
      last = [batch.lastTick, batch.firstId];
    }
    onProgress(Math.min(1, events.length / Math.max(1, total)));
    if (slice.length < BATCHES_PER_SLICE) return { events, reindexed };
  }
}

/** Resolves with `null` if a row is unreadable. Nothing but a rebuild writes to the rows of an older version. */
function readRows(connection: Connection): Promise<ReadonlyMap<Subject, StoredRow> | null> {
  return connection
    .getAll('rows')
    .then((rows) => new Map(rows.map((stored) => [stored.subject, stored])))
    .catch(() => null);
}

async function replayOnThisThread(
  events: readonly LogEvent[],
  { setTimer }: Pick<DatabaseDependencies, 'setTimer'>,
  onProgress: (fraction: number) => void,
): Promise<ReplayedRows> {
  const replaying = replayInSlices(events, await loadMemoryModel(), EVENTS_PER_SLICE);
  for (;;) {
    const step = replaying.next();
    if (step.done) return step.value;
    onProgress(step.value / events.length);
    await new Promise<void>((resolve) => void setTimer(resolve, 0));
  }
}

/** Resolves with false if the log has changed since it was read, so that it has to be read again. */
function replaceRows(
  connection: Connection,
  old: ReadonlyMap<Subject, StoredRow> | null,
  rebuilt: ReplayedRows,
  reindexed: readonly LogBatch[],
  eventsRead: readonly LogEvent[],
): Promise<boolean> {
  const nextTick = computeNextTick(eventsRead, findClockCorrections(eventsRead));
  const gone = [...(old?.keys() ?? [])].filter((subject) => !rebuilt.has(subject));
  const changed = Array.from(rebuilt, ([subject, row]) => toStoredRow(subject, row)).filter(
    (stored) => !isSameValue(stored, old?.get(stored.subject)),
  );
  return inWriteTransaction(connection, async (transaction) => {
    const meta = transaction.objectStore('meta');
    const head = await meta.get('head');
    assert(head !== undefined, 'the log has no head');
    // Another tab has already rebuilt the rows.
    if (head.projection === projectionVersion) return true;
    if (head.events !== eventsRead.length) return false;
    const rows = transaction.objectStore('rows');
    const log = transaction.objectStore('log');
    if (old === null) await rows.clear();
    await requestEach(gone, (subject) => rows.delete(subject));
    await requestEach(changed, (stored) => rows.put(stored));
    await requestEach(reindexed, (batch) => log.put(batch));
    await meta.put({ ...head, nextTick, projection: projectionVersion }, 'head');
    return true;
  });
}

/** Unlike in JSON, the order of keys counts. Objects of a kind that no row holds, such as dates, always differ. */
function isSameValue(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return Object.is(one, other);
  const prototype: unknown = Object.getPrototypeOf(one);
  if (prototype !== Object.getPrototypeOf(other)) return false;
  if (one instanceof Map || one instanceof Set) return isSameValue([...one], [...(other as Iterable<unknown>)]);
  if (Array.isArray(one) ? one.length !== (other as unknown[]).length : prototype !== Object.prototype) return false;
  const keys = Object.keys(one);
  const otherKeys = Object.keys(other);
  const isSameAt = (key: string, index: number): boolean =>
    key === otherKeys[index] && isSameValue(Reflect.get(one, key), Reflect.get(other, key));
  return keys.length === otherKeys.length && keys.every(isSameAt);
}
