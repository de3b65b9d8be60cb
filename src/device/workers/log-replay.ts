import type { LogEvent } from '#study/progress/log/event.ts';
import { type ReplayedRows, replayInSlices } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { type Asker, askForBatches, type Reporter, runWithReports } from './serve-tasks.ts';

const EVENTS_PER_REPORT = 5000;

/** Replays the log that the page has read, and reports the number of events replayed. It doesn't open the database. */
export async function replayPageLog(
  _request: null,
  page: Reporter<number> & Asker<number, readonly LogEvent[]>,
): Promise<ReplayedRows> {
  return runWithReports(replayInSlices(await askForBatches(page), fsrs, EVENTS_PER_REPORT), page);
}
