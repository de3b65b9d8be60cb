/**
 * Decides how each message of a run gets from its sender to its receiver. A level arrow is the easiest to read, and is
 * drawn where the message was sent, so it's only used if nothing that matters happens while the message is in flight.
 */
import type { TransitEvent, StoryEvent } from './story.ts';

export type TimedEvent = StoryEvent & { readonly at: number };

type TimedPassage = TransitEvent & TimedEvent;

/** Takes the events in order of time. The messages of a broadcast end up with a single sending. */
export function assignMessageRoutes(timed: readonly TimedEvent[], isToScale: boolean): readonly StoryEvent[] {
  const routed: TimedEvent[] = [];
  for (const event of timed) {
    if (event.kind === 'sending' && sendingIn(routed, event.id) >= 0) continue;
    if (!('sending' in event)) routed.push(event);
    else if (isToScale || crossesOneOther(event, timed)) routed.push({ ...event, route: 'slanted' });
    else if (isHeld(event, routed)) routed.push({ ...event, route: 'held' });
    else routed.splice(placeInBroadcast(event, routed), 0, { ...event, route: 'level' });
  }
  return routed;
}

const sendingIn = (events: readonly StoryEvent[], id: string): number =>
  events.findIndex((event) => event.kind === 'sending' && event.id === id);

const FAULTS: ReadonlySet<StoryEvent['kind']> = new Set(['crash', 'pause', 'recovery', 'cut', 'heal']);

function isHeld({ kind, sending, from, node }: TimedPassage, earlier: readonly TimedEvent[]): boolean {
  if (kind === 'flight') return false;
  const [sent, ...meanwhile] = earlier.slice(sendingIn(earlier, sending)) as [TimedEvent, ...TimedEvent[]];
  const isAt = (event: StoryEvent, lane: number): boolean =>
    ('node' in event && event.node === lane) || ('other' in event && event.other === lane);
  const overtakes = (other: TransitEvent): boolean => (earlier[sendingIn(earlier, other.sending)]?.at ?? 0) > sent.at;
  return meanwhile.some((event) => {
    if (FAULTS.has(event.kind)) return isAt(event, node) || isAt(event, from);
    if (kind === 'loss' || event.kind === 'loss' || event.kind === 'flight') return false;
    if (event.kind === 'arrival') return event.node === node || (event.node !== from && overtakes(event));
    return isAt(event, node) || (event.kind !== 'sending' && isAt(event, from) && event.at > sent.at);
  });
}

/** Those that arrive come first, so that the shared label only says "lost" if all of them are. */
function placeInBroadcast(passage: TransitEvent, events: readonly StoryEvent[]): number {
  const rank = ({ kind }: TransitEvent): number => ['arrival', 'flight', 'loss'].indexOf(kind);
  const before = events.filter(
    (event) =>
      'sending' in event &&
      event.sending === passage.sending &&
      event.route === 'level' &&
      rank(event) <= rank(passage),
  );
  return sendingIn(events, passage.sending) + 1 + before.length;
}

/** Two messages that pass each other between neighbouring lanes, with no third one around, are drawn as an X. */
function crossesOneOther(passage: TimedPassage, events: readonly TimedEvent[]): boolean {
  const sentAt = ({ sending }: TransitEvent): number => events[sendingIn(events, sending)]?.at ?? 0;
  const overlapping = (one: TimedPassage): readonly TimedPassage[] =>
    events.filter(
      (other): other is TimedPassage =>
        'sending' in other && other !== one && sentAt(one) < other.at && sentAt(other) < one.at,
    );
  if (passage.kind !== 'arrival' || Math.abs(passage.from - passage.node) !== 1) return false;
  const [other, third] = overlapping(passage);
  return (
    !third &&
    other?.kind === 'arrival' &&
    other.from === passage.node &&
    other.node === passage.from &&
    overlapping(other).length === 1
  );
}
