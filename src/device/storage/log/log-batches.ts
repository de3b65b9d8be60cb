import type { LogEvent } from '#study/progress/log/event.ts';
import type { Subject } from '#study/progress/projections/rows.ts';

/**
 * The log is stored in batches. Events that were written together share a batch, because the browser takes about as
 * long for a batch of a hundred events as for a batch of one. The key is `[lastTick, firstId]`, so a search for recent
 * events can skip older batches.
 */
export interface LogBatch {
  /** The highest tick (logical timestamp) among the batch's events. */
  readonly lastTick: number;
  readonly firstId: string;
  readonly events: readonly LogEvent[];
  /** The distinct index entries for the batch's events. See `getIndexEntries` in `packing.ts`. */
  readonly subjects: readonly (Subject | 'clockCorrected')[];
}

export const unpackBatches = (batches: readonly LogBatch[]): readonly LogEvent[] =>
  batches.flatMap(({ events }) => events);
