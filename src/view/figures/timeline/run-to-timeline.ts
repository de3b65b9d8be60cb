/** Converts a run with timed events to a timeline. The run's event at index `i` becomes move `i + 1`. */
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { assignMessageRoutes, type TimedEvent } from './message-routes.ts';
import type { TimelineData } from './events.ts';

/** A point in the diagram that the learner can choose as the answer to a question. */
export interface Spot {
  readonly id: string;
  readonly node: string;
  readonly at: number;
}

type Interval = Extract<RunEvent, { until: number }>;
type Message = Extract<RunEvent, { kind: 'message' }>;

/** A run doesn't say why a node goes down, so these labels also have to suit a planned shutdown or a restore. */
const STATUS_EVENTS = {
  crash: { kind: 'crash', label: 'down' },
  restart: { kind: 'recovery', label: 'up again' },
  pause: { kind: 'pause', label: 'paused' },
  resume: { kind: 'recovery', label: 'continues' },
} as const;

/**
 * Builds the timeline of the first `visibleCount` events. Later events only determine which messages are still in
 * flight.
 */
export function runToTimeline(
  fullRun: Run,
  visibleCount = fullRun.events.length,
  spots: readonly Spot[] = [],
): TimelineData {
  // The time of the last visible event, or `Infinity` once all events are visible.
  const now = visibleCount < fullRun.events.length ? (fullRun.events[visibleCount - 1]?.at ?? 0) : Infinity;
  const run = { ...fullRun, events: getVisibleEvents(fullRun, visibleCount, now) };
  const rankedEvents = [
    ...run.events.flatMap((event, index) => toTimelineEvents(event, index + 1, run, now)),
    ...spots.map(({ id, node, at }): TimedEvent => ({
      kind: 'spot',
      move: 0,
      at,
      node: getLaneIndex(run, node),
      label: id,
    })),
  ].map((event) => ({ event, rank: getTieBreakRank(event, run) }));
  const events = rankedEvents.toSorted((a, b) => a.event.at - b.event.at || a.rank - b.rank).map(({ event }) => event);
  return {
    names: run.nodes.map(({ name }) => name),
    lanes: run.nodes.map((_, lane) => lane),
    events: assignMessageRoutes(events, run.timeAxis !== undefined),
    moves: run.events.map(({ text }) => text),
    timeAxis: run.timeAxis,
  };
}

/**
 * Returns the first `visibleCount` events. A message is marked as still in flight if something that's not yet shown
 * could change its effect: a hidden event, or the end of an interval at its receiver, before it arrives.
 */
function getVisibleEvents({ events }: Run, visibleCount: number, now: number): RunEvent[] {
  const visibleEvents = events.slice(0, visibleCount);
  const hiddenEvents = events.slice(visibleCount);
  const openIntervals = visibleEvents.filter((event): event is Interval => 'until' in event && event.until > now);
  return visibleEvents.map((visibleEvent) => {
    if (visibleEvent.kind !== 'message' || visibleEvent.isLost) return visibleEvent;
    const isUnderWay =
      hiddenEvents.some((event) => startsBeforeArrival(event, visibleEvent)) ||
      openIntervals.some((event) => endsBeforeArrival(event, visibleEvent));
    return isUnderWay ? { ...visibleEvent, isUnderWay } : visibleEvent;
  });
}

const startsBeforeArrival = ({ kind, at }: RunEvent, { arrives }: Message): boolean =>
  kind === 'restart' || kind === 'resume' ? at <= arrives : at < arrives;

const endsBeforeArrival = (interval: Interval, { to, arrives }: Message): boolean =>
  interval.kind === 'cut'
    ? interval.between.includes(to) && interval.until <= arrives
    : interval.node === to && interval.until < arrives;

const getLaneIndex = ({ nodes }: Run, id: string): number => nodes.findIndex((node) => node.id === id);

/**
 * Orders events that happen at the same time, lowest rank first. An event's default rank is its move number, which
 * counts from 1, so zero and negative ranks come before those.
 */
function getTieBreakRank(event: TimedEvent, run: Run): number {
  const { events } = run;
  const { kind, move, at } = event;
  // A recovery or heal comes first, to let a message through, unless it has to stay in order with a simultaneous fault.
  if (kind === 'recovery' || kind === 'heal') return events.some((runEvent) => isFaultAt(runEvent, at)) ? move : -2;
  // A message's outcome comes before its effects, and answer spots come last.
  if ('sending' in event) return -1;
  if (kind === 'spot') return events.length + 2;
  // The first move that sends a message at this time, or one past the last move if there's none.
  const firstSendingMove =
    events.findIndex((runEvent) => runEvent.kind === 'message' && runEvent.at === at) + 1 || events.length + 1;
  // Intervals start and end just before that message is sent, except that in an operation history, ends come first.
  if (kind === 'end') return isOperationHistory(run) ? 0 : firstSendingMove - 0.25;
  return event.kind === 'fact' && event.lasts ? Math.min(move, firstSendingMove - 0.5) : move;
}

const isFaultAt = ({ kind, at }: RunEvent, time: number): boolean =>
  at === time && ['crash', 'pause', 'cut'].includes(kind);

/** Converts one run event. A message, or an interval that has ended by `now`, also gets an event for its end. */
function toTimelineEvents(event: RunEvent, move: number, run: Run, now: number): readonly TimedEvent[] {
  const { at } = event;
  if (event.kind === 'message') return toMessageEvents(event, move, run);
  if (event.kind === 'cut') {
    const link = { move, node: getLaneIndex(run, event.between[0]), other: getLaneIndex(run, event.between[1]) };
    const cut: TimedEvent = { ...link, kind: 'cut', at, label: 'link cut' };
    return hasEnded(event, run, now)
      ? [cut, { ...link, kind: 'heal', at: event.until, label: 'link restored' }]
      : [cut];
  }
  const commonFields = { move, at, node: getLaneIndex(run, event.node) };
  if (event.kind === 'clock') return [{ ...commonFields, kind: 'tick', label: `clock: ${event.shows}` }];
  if (event.kind === 'span') {
    const { label, isInCharge, until } = event;
    const barStyle = isInCharge === false ? 'line' : 'bar';
    const start: TimedEvent = {
      ...commonFields,
      kind: 'fact',
      label,
      hasCrown: isInCharge === true,
      lasts: isOperationHistory(run) ? 'box' : barStyle,
    };
    return hasEnded(event, run, now) ? [start, { ...commonFields, kind: 'end', at: until, label: '' }] : [start];
  }
  if (event.kind !== 'local') return [{ ...commonFields, ...STATUS_EVENTS[event.kind] }];
  const { label, tone = 'plain', cells } = event;
  return [{ ...commonFields, kind: 'fact', label, hasCrown: false, cells, ...(tone !== 'plain' && { tone }) }];
}

function toMessageEvents(message: Message, move: number, run: Run): readonly TimedEvent[] {
  const { at, arrives, label, isLost, isUnderWay } = message;
  const from = getLaneIndex(run, message.from);
  const node = getLaneIndex(run, message.to);
  const id = `${at} ${from} ${label}`;
  const kindUnlessLost = isUnderWay ? 'flight' : 'arrival';
  return [
    { kind: 'sending', move, at, node: from, id, label, waiting: [] },
    { kind: isLost ? 'loss' : kindUnlessLost, move, at: arrives, node, from, sending: id, label },
  ];
}

/**
 * Whether to draw an interval's end. Every interval has an `until`, even if it outlasts the run, so its end is normally
 * only drawn if the run continues that long. Spans in an operation history or on a time axis are the exception.
 */
function hasEnded({ kind, until }: Interval, run: Run, now: number): boolean {
  if (until > now) return false;
  if (kind === 'span' && (isOperationHistory(run) || run.timeAxis)) return true;
  return run.events.some((event) => {
    if ('until' in event && event.until > until) return true;
    const time = event.kind === 'message' && !event.isUnderWay ? event.arrives : event.at;
    return kind === 'cut' ? time > until : time >= until;
  });
}

/**
 * Whether the run is a plain history of operations, which are then drawn as boxes. It may only have local events and
 * spans without `isInCharge`, and nothing else may happen on a lane during a span.
 */
const isOperationHistory = ({ events }: Run): boolean =>
  events.every((event) => {
    if (event.kind !== 'span') return event.kind === 'local';
    const isInside = (candidate: RunEvent): boolean =>
      candidate !== event &&
      'node' in candidate &&
      candidate.node === event.node &&
      event.at <= candidate.at &&
      candidate.at < event.until;
    return event.isInCharge === undefined && !events.some(isInside);
  });
