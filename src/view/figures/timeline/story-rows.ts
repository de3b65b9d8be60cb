/** Groups the events of a story into rows, and says how far down playback has come. */
import type { TransitEvent, Story, StoryEvent } from './story.ts';

export type StoryRow<Event = StoryEvent> = readonly [Event, ...Event[]];

/** Simultaneous things share a row, because a staircase would suggest an order. */
export function groupStoryRows(events: readonly StoryEvent[]): readonly StoryRow[] {
  const rows: [StoryEvent, ...StoryEvent[]][] = [];
  for (const event of events) {
    const row = rows.at(-1);
    if (row?.every((other) => sharesRow(other, event))) row.push(event);
    else rows.push([event]);
  }
  return rows;
}

export const isSimultaneous = (one: StoryEvent, other: StoryEvent): boolean =>
  one.at === undefined ? one.move === other.move : one.at === other.at;

function sharesRow(one: StoryEvent, other: StoryEvent): boolean {
  if (one.kind === 'fact' && other.kind === 'fact') return one.node !== other.node && isSimultaneous(one, other);
  if ('sending' in one && 'sending' in other) {
    return (
      one.sending === other.sending &&
      one.route === other.route &&
      (one.route === 'level' || (one.kind === 'flight' && other.kind === 'flight'))
    );
  }
  // The simulator cuts one link at a time, so the cuts of a partition can be a moment apart.
  return 'other' in one && one.kind === other.kind && Math.abs((one.at ?? NaN) - (other.at ?? NaN)) <= 2;
}

/**
 * What is drawn once `until` moves have been played. It's always the top of the whole story, so playback never jumps
 * upwards. A message that arrives further down is still in flight.
 */
export function getEventsUpToMove({ events, moves }: Story, until: number): readonly StoryEvent[] {
  if (until >= moves.length) return events;
  const rows = groupStoryRows(events);
  const begins = (event: StoryEvent): boolean =>
    'sending' in event ? event.route === 'level' : !['end', 'heal', 'spot'].includes(event.kind);
  const last = rows.findLastIndex((row) => row.some((event) => event.move <= until && begins(event)));
  const next = rows.findIndex((row, index) => index > last && row.every(({ move }) => move > until));
  const shown = rows.slice(0, next < 0 ? undefined : next).flat();
  const isSent = ({ sending }: TransitEvent): boolean =>
    shown.some((event) => event.kind === 'sending' && event.id === sending);
  const inFlight = events
    .slice(shown.length)
    .flatMap((event): StoryEvent[] => ('sending' in event && isSent(event) ? [{ ...event, kind: 'flight' }] : []));
  return [...shown, ...inFlight];
}
