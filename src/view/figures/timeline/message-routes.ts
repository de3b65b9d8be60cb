/**
 * Chooses how each message in a timed run is drawn:
 *
 * - `level`: a horizontal arrow at the point where the message was sent. It's the easiest to read, but it's only used
 * if nothing relevant happens while the message is in flight.
 * - `held`: a line that runs down beside the sender's lane and crosses over later.
 * - `slanted`: a straight line from the send time to the arrival time, for a run with a time axis or two messages that
 * cross.
 */
import type { TransitEvent, TimelineEvent } from './events.ts';

export type TimedEvent = TimelineEvent & { readonly at: number };

type TimedTransit = TransitEvent & TimedEvent;

/**
 * Sets each message's `route`, and moves `level` arrows up to follow their `sending` event. A broadcast's `sending`
 * events, which share an ID, are merged into one. Expects the events in time order.
 */
export function assignMessageRoutes(events: readonly TimedEvent[], isToScale: boolean): readonly TimelineEvent[] {
  const routedEvents: TimedEvent[] = [];
  for (const event of events) {
    if (event.kind === 'sending' && findSendingIndex(routedEvents, event.id) >= 0) continue;
    if (!('sending' in event)) routedEvents.push(event);
    else if (isToScale || isCrossingPair(event, events)) routedEvents.push({ ...event, route: 'slanted' });
    else if (needsHeldRoute(event, routedEvents)) routedEvents.push({ ...event, route: 'held' });
    else routedEvents.splice(findBroadcastInsertionIndex(event, routedEvents), 0, { ...event, route: 'level' });
  }
  return routedEvents;
}

const findSendingIndex = (events: readonly TimelineEvent[], id: string): number =>
  events.findIndex((event) => event.kind === 'sending' && event.id === id);

const FAULT_KINDS: ReadonlySet<TimelineEvent['kind']> = new Set(['crash', 'pause', 'recovery', 'cut', 'heal']);

/**
 * Whether something relevant happens while the message is in flight, so that a `level` arrow would show the wrong
 * order.
 */
function needsHeldRoute(
  { kind, sending: sendingId, from: sender, node: receiver }: TimedTransit,
  earlierEvents: readonly TimedEvent[],
): boolean {
  if (kind === 'flight') return false;
  const [sendEvent, ...eventsInBetween] = earlierEvents.slice(findSendingIndex(earlierEvents, sendingId)) as [
    TimedEvent,
    ...TimedEvent[],
  ];
  const involvesLane = (event: TimelineEvent, lane: number): boolean =>
    ('node' in event && event.node === lane) || ('other' in event && event.other === lane);
  const wasSentLater = (transit: TransitEvent): boolean =>
    (earlierEvents[findSendingIndex(earlierEvents, transit.sending)]?.at ?? 0) > sendEvent.at;
  return eventsInBetween.some((event) => {
    // A fault or recovery at either end always matters. Nothing else matters to a lost message, and other messages that
    // are lost or still in flight never matter.
    if (FAULT_KINDS.has(event.kind)) return involvesLane(event, receiver) || involvesLane(event, sender);
    if (kind === 'loss' || event.kind === 'loss' || event.kind === 'flight') return false;
    // Another arrival matters if it's at the receiver, or if a message that was sent later reaches a third machine
    // first.
    if (event.kind === 'arrival') return event.node === receiver || (event.node !== sender && wasSentLater(event));
    // Anything else matters at the receiver. At the sender, it only matters if it happens later and isn't another send.
    return (
      involvesLane(event, receiver) ||
      (event.kind !== 'sending' && involvesLane(event, sender) && event.at > sendEvent.at)
    );
  });
}

/**
 * Returns where to insert a `level` arrow after its `sending` event. Arrivals go first and losses last, so that a
 * broadcast's shared label only says "lost" if all its messages are.
 */
function findBroadcastInsertionIndex(transit: TransitEvent, events: readonly TimelineEvent[]): number {
  const rank = ({ kind }: TransitEvent): number => ['arrival', 'flight', 'loss'].indexOf(kind);
  const precedingTransits = events.filter(
    (event) =>
      'sending' in event &&
      event.sending === transit.sending &&
      event.route === 'level' &&
      rank(event) <= rank(transit),
  );
  return findSendingIndex(events, transit.sending) + 1 + precedingTransits.length;
}

/** Whether this message and one other cross between adjacent lanes, with no third in flight. They're drawn as an X. */
function isCrossingPair(transit: TimedTransit, events: readonly TimedEvent[]): boolean {
  const sentAt = ({ sending }: TransitEvent): number => events[findSendingIndex(events, sending)]?.at ?? 0;
  const findOverlapping = (subject: TimedTransit): readonly TimedTransit[] =>
    events.filter(
      (candidate): candidate is TimedTransit =>
        'sending' in candidate &&
        candidate !== subject &&
        sentAt(subject) < candidate.at &&
        sentAt(candidate) < subject.at,
    );
  if (transit.kind !== 'arrival' || Math.abs(transit.from - transit.node) !== 1) return false;
  const [second, third] = findOverlapping(transit);
  return (
    !third &&
    second?.kind === 'arrival' &&
    second.from === transit.node &&
    second.node === transit.from &&
    findOverlapping(second).length === 1
  );
}
