/**
 * The types of the database's object stores.
 * - `log` holds the events, in batches. Each event has a `seq`, its sequence number on the device that wrote it, and a
 * `tick`, the logical timestamp that orders the log (see `event-order.ts`).
 * - `rows` holds the state derived from the log, with one row per subject. A subject is a `<kind>:<key>` string that
 * names something that events affect, such as a card or a day. Replaying means recomputing rows from their events.
 * - `meta` holds the log's head, a single record of metadata about the whole log.
 */
import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb';
import type { LogEnd } from '#study/progress/log/log-end.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { LogBatch } from '#device/storage/log/log-batches.ts';

export interface StoredRow {
  readonly subject: Subject;
  readonly row: RowsByKind[SubjectKind];
  /**
   * The row's key in the `due` index:
   * - `[0, dueDay]` for a card that the learner got wrong despite being sure
   * - `[1, dueDay]` for any other card with a due day
   * - `[-1]` for a card without a due day
   * - `[2]` for a writing with conflicting versions for the learner to choose between
   *
   * Cards that only imports have changed aren't in the index.
   */
  readonly due?: readonly [rank: 0 | 1, dueDay: StudyDay] | readonly [rank: -1 | 2];
}

/** Metadata about the log as a whole. */
export interface LogHead extends LogEnd {
  /** The number of events in the log. */
  readonly events: number;
  /** The projection version that built all the rows in `rows`. */
  readonly projection: number;
  /** Absent until a merge has scanned the whole log. */
  readonly merges?: MergeMarks;
  /** See `StoreSummary`. */
  readonly deletedLog?: string | undefined;
}

export interface MergeMarks {
  /** The number of merges that have added events. */
  readonly count: number;
  /**
   * For each other device, an upper bound on the seqs of its events in the log. `null` if there are too many devices.
   */
  readonly lastSeqs: readonly (readonly [device: string, seq: number])[] | null;
}

export interface ProgressSchema extends DBSchema {
  log: { key: [lastTick: number, firstId: string]; value: LogBatch; indexes: { subjects: string } };
  rows: { key: string; value: StoredRow; indexes: { due: number[] } };
  meta: { key: 'head'; value: LogHead };
}

export type Connection = IDBPDatabase<ProgressSchema>;
export type UpgradeTransaction = IDBPTransaction<ProgressSchema, StoreNames<ProgressSchema>[], 'versionchange'>;
