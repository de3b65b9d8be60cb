/** Groups a timeline's events into rows, and works out which events are visible during playback. */
import type { TransitEvent, TimelineData, TimelineEvent } from './events.ts';

export type TimelineRow<Event = TimelineEvent> = readonly [Event, ...Event[]];

/**
 * Groups consecutive events that are drawn together: simultaneous facts on different lanes, a broadcast's messages, or
 * a partition's links. Staggering them would suggest an order.
 */
export function groupTimelineRows(events: readonly TimelineEvent[]): readonly TimelineRow[] {
  const rows: [TimelineEvent, ...TimelineEvent[]][] = [];
  for (const event of events) {
    const row = rows.at(-1);
    if (row?.every((rowEvent) => canShareRow(rowEvent, event))) row.push(event);
    else rows.push([event]);
  }
  return rows;
}

/** A timed run's events are simultaneous if they have the same time, and a game's if they have the same move. */
export const isSimultaneous = (a: TimelineEvent, b: TimelineEvent): boolean =>
  a.at === undefined ? a.move === b.move : a.at === b.at;

function canShareRow(a: TimelineEvent, b: TimelineEvent): boolean {
  if (a.kind === 'fact' && b.kind === 'fact') return a.node !== b.node && isSimultaneous(a, b);
  if ('sending' in a && 'sending' in b) {
    return (
      a.sending === b.sending &&
      a.route === b.route &&
      (a.route === 'level' || (a.kind === 'flight' && b.kind === 'flight'))
    );
  }
  // The simulator cuts one link at a time, so a partition's cuts can be up to 2 time units apart. A game's events have
  // no time, so `NaN` keeps them in separate rows.
  return 'other' in a && a.kind === b.kind && Math.abs((a.at ?? NaN) - (b.at ?? NaN)) <= 2;
}

/**
 * Returns the events to draw after `moveCount` moves. They're always the top part of the full timeline, so playback
 * never jumps upwards. A message that arrives further down is shown as still in flight.
 */
export function getEventsUpToMove({ events, moves }: TimelineData, moveCount: number): readonly TimelineEvent[] {
  if (moveCount >= moves.length) return events;
  const rows = groupTimelineRows(events);
  // Ends, heals and delayed arrivals are drawn below the start of their move, and spots don't belong to a move.
  const isStartOfMove = (event: TimelineEvent): boolean =>
    'sending' in event ? event.route === 'level' : !['end', 'heal', 'spot'].includes(event.kind);
  const lastPlayedRow = rows.findLastIndex((row) =>
    row.some((event) => event.move <= moveCount && isStartOfMove(event)),
  );
  const firstHiddenRow = rows.findIndex(
    (row, index) => index > lastPlayedRow && row.every(({ move }) => move > moveCount),
  );
  const visibleEvents = rows.slice(0, firstHiddenRow < 0 ? undefined : firstHiddenRow).flat();
  const isSent = ({ sending }: TransitEvent): boolean =>
    visibleEvents.some((event) => event.kind === 'sending' && event.id === sending);
  const inFlight = events
    .slice(visibleEvents.length)
    .flatMap((event): TimelineEvent[] => ('sending' in event && isSent(event) ? [{ ...event, kind: 'flight' }] : []));
  return [...visibleEvents, ...inFlight];
}
