import type { LogEvent } from '#study/progress/log/event.ts';
import type { Subject } from '#study/progress/projections/rows.ts';

/**
 * A batch of the log in the database. Events that were written together share a batch, because a browser takes about
 * as long for a batch of a hundred events as for a batch of one. The key is made of the last tick and the first id,
 * so a search for recent events can skip older batches.
 */
export interface LogBatch {
  readonly lastTick: number;
  readonly firstId: string;
  readonly events: readonly LogEvent[];
  /** The index entries by which its events are found, without duplicates; see `indexEntriesOf` in `packing.ts`. */
  readonly subjects: readonly (Subject | 'clockCorrected')[];
}

export const unpackBatches = (batches: readonly LogBatch[]): readonly LogEvent[] =>
  batches.flatMap(({ events }) => events);
