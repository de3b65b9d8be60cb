/** What the stores of the database hold. */
import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb';
import type { LogEnd } from '#study/progress/log/log-end.ts';
import type { RowsByKind, Subject, SubjectKind } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { LogBatch } from './log-batches.ts';

export interface StoredRow {
  readonly subject: Subject;
  readonly row: RowsByKind[SubjectKind];
  /**
   * The key in the index `due`. A card with a due day has the rank 0 if the learner was sure of a wrong answer, and
   * otherwise 1. A card without one is under `[-1]`, and a card that only imports have changed is not in the index. A
   * writing that waits for the learner to choose a version is under `[2]`.
   */
  readonly due?: readonly [rank: 0 | 1, dueDay: StudyDay] | readonly [rank: -1 | 2];
}

/** What is stored about the log as a whole. */
export interface LogHead extends LogEnd {
  /** How many events the log holds. */
  readonly events: number;
  /** The version of the projection that made all the rows in `rows`. */
  readonly projection: number;
  /** Missing until a merge has looked at the whole log. */
  readonly merges?: MergeMarks;
}

export interface MergeMarks {
  /** How many merges have added events. */
  readonly count: number;
  /** No event of another device has a larger seq than this says. It is `null` if there are too many devices. */
  readonly lastSeqs: readonly (readonly [device: string, seq: number])[] | null;
}

export interface ProgressSchema extends DBSchema {
  log: { key: [lastTick: number, firstId: string]; value: LogBatch; indexes: { subjects: string } };
  rows: { key: string; value: StoredRow; indexes: { due: number[] } };
  meta: { key: 'head'; value: LogHead };
}

export type Connection = IDBPDatabase<ProgressSchema>;
export type UpgradeTransaction = IDBPTransaction<ProgressSchema, StoreNames<ProgressSchema>[], 'versionchange'>;
