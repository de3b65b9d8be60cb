/**
 * Replays a log off the main thread. The page sends the events in slices, and gets back reports of the progress and
 * then the rows. This code does not open the database.
 */
import type { LogEvent } from '#study/progress/log/event.ts';
import { type ReplayedRows, replayInSlices } from '#study/progress/projections/replay.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';

export type RebuildRequest =
  | { readonly kind: 'addEvents'; readonly events: readonly LogEvent[] }
  /** All events have been sent. */
  | { readonly kind: 'replay' };

export type RebuildReply =
  /** A slice has arrived; the next one may be sent. */
  | { readonly kind: 'eventsAdded' }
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
    const replaying = replayInSlices(log, fsrs, EVENTS_PER_REPLY);
    let step = replaying.next();
    for (; !step.done; step = replaying.next()) reply({ kind: 'replayed', events: step.value });
    reply({ kind: 'rows', rows: step.value });
  };
}
