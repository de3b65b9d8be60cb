/**
 * Replays a log off the main thread. The page sends the events in batches, and gets back progress reports followed by
 * the rows. This code doesn't open the database.
 */
import type { LogEvent } from '#study/progress/log/event.ts';
import { type ReplayedRows, replayInSlices } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';

export type RebuildRequest =
  | { readonly kind: 'addEvents'; readonly events: readonly LogEvent[] }
  /** Starts the replay, once all events have been sent. */
  | { readonly kind: 'replay' };

export type RebuildReply =
  /** A batch has arrived, so the page can send the next one. */
  | { readonly kind: 'eventsAdded' }
  /** A progress report, with the number of events replayed so far. */
  | { readonly kind: 'replayed'; readonly events: number }
  | { readonly kind: 'rows'; readonly rows: ReplayedRows };

const EVENTS_PER_REPLY = 5000;

export function createRebuilder(reply: (message: RebuildReply) => void): (request: RebuildRequest) => void {
  const log: LogEvent[] = [];
  return (request) => {
    if (request.kind === 'addEvents') {
      for (const event of request.events) log.push(event);
      return reply({ kind: 'eventsAdded' });
    }
    const replay = replayInSlices(log, fsrs, EVENTS_PER_REPLY);
    let step = replay.next();
    for (; !step.done; step = replay.next()) reply({ kind: 'replayed', events: step.value });
    reply({ kind: 'rows', rows: step.value });
  };
}
