/** Turns a run, whose events have times, into a story. The event at index `i` of the run becomes move `i + 1`. */
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { assignMessageRoutes, type TimedEvent } from './message-routes.ts';
import type { Story } from './story.ts';

/** A point in the diagram that the learner can choose as the answer to a question. */
export interface Spot {
  readonly id: string;
  readonly node: string;
  readonly at: number;
}

type Interval = Extract<RunEvent, { until: number }>;
type Message = Extract<RunEvent, { kind: 'message' }>;

/** A run doesn't say why a node goes down, so these words also have to fit a planned shutdown and a restore. */
const STATUS = {
  crash: { kind: 'crash', label: 'down' },
  restart: { kind: 'recovery', label: 'up again' },
  pause: { kind: 'pause', label: 'paused' },
  resume: { kind: 'recovery', label: 'continues' },
} as const;

/** The story of the first `known` events. Later ones only decide which messages are still in flight. */
export function runToStory(whole: Run, known = whole.events.length, spots: readonly Spot[] = []): Story {
  const now = known < whole.events.length ? (whole.events[known - 1]?.at ?? 0) : Infinity;
  const run = { ...whole, events: knownEvents(whole, known, now) };
  const ranked = [
    ...run.events.flatMap((event, index) => eventsOf(event, index + 1, run, now)),
    ...spots.map(({ id, node, at }): TimedEvent => ({ kind: 'spot', move: 0, at, node: laneOf(run, node), label: id })),
  ].map((event) => ({ event, rank: rankOf(event, run) }));
  const events = ranked
    .toSorted((one, other) => one.event.at - other.event.at || one.rank - other.rank)
    .map(({ event }) => event);
  return {
    names: run.nodes.map(({ name }) => name),
    lanes: run.nodes.map((_, lane) => lane),
    events: assignMessageRoutes(events, run.timeAxis !== undefined),
    moves: run.events.map(({ text }) => text),
    timeAxis: run.timeAxis,
  };
}

/** A message is still in flight if something hidden comes before its arrival, because that may change its effect. */
function knownEvents({ events }: Run, known: number, now: number): RunEvent[] {
  const shown = events.slice(0, known);
  const hidden = events.slice(known);
  const open = shown.filter((event): event is Interval => 'until' in event && event.until > now);
  return shown.map((message) => {
    if (message.kind !== 'message' || message.isLost) return message;
    const isUnderWay =
      hidden.some((event) => startsBefore(event, message)) || open.some((event) => endsBefore(event, message));
    return isUnderWay ? { ...message, isUnderWay } : message;
  });
}

const startsBefore = ({ kind, at }: RunEvent, { arrives }: Message): boolean =>
  kind === 'restart' || kind === 'resume' ? at <= arrives : at < arrives;

const endsBefore = (interval: Interval, { to, arrives }: Message): boolean =>
  interval.kind === 'cut'
    ? interval.between.includes(to) && interval.until <= arrives
    : interval.node === to && interval.until < arrives;

const laneOf = ({ nodes }: Run, id: string): number => nodes.findIndex((node) => node.id === id);

/** The order within one instant: what lets a message in, the message, and then its effects. An operation starts before its request. */
function rankOf(event: TimedEvent, run: Run): number {
  const { events } = run;
  const { kind, move, at } = event;
  if (kind === 'recovery' || kind === 'heal') return events.some((other) => isFaultAt(other, at)) ? move : -2;
  if ('sending' in event) return -1;
  if (kind === 'spot') return events.length + 2;
  const firstSending =
    events.findIndex((other) => other.kind === 'message' && other.at === at) + 1 || events.length + 1;
  if (kind === 'end') return isHistory(run) ? 0 : firstSending - 0.25;
  return event.kind === 'fact' && event.lasts ? Math.min(move, firstSending - 0.5) : move;
}

const isFaultAt = ({ kind, at }: RunEvent, time: number): boolean =>
  at === time && ['crash', 'pause', 'cut'].includes(kind);

function eventsOf(event: RunEvent, move: number, run: Run, now: number): readonly TimedEvent[] {
  const { at } = event;
  if (event.kind === 'message') return messageEvents(event, move, run);
  if (event.kind === 'cut') {
    const link = { move, node: laneOf(run, event.between[0]), other: laneOf(run, event.between[1]) };
    const cut: TimedEvent = { ...link, kind: 'cut', at, label: 'link cut' };
    return hasEnded(event, run, now)
      ? [cut, { ...link, kind: 'heal', at: event.until, label: 'link restored' }]
      : [cut];
  }
  const own = { move, at, node: laneOf(run, event.node) };
  if (event.kind === 'clock') return [{ ...own, kind: 'tick', label: `clock: ${event.shows}` }];
  if (event.kind === 'span') {
    const { label, isInCharge, until } = event;
    const bar = isInCharge === false ? 'line' : 'bar';
    const start: TimedEvent = {
      ...own,
      kind: 'fact',
      label,
      hasCrown: isInCharge === true,
      lasts: isHistory(run) ? 'box' : bar,
    };
    return hasEnded(event, run, now) ? [start, { ...own, kind: 'end', at: until, label: '' }] : [start];
  }
  if (event.kind !== 'local') return [{ ...own, ...STATUS[event.kind] }];
  const { label, tone = 'plain', cells } = event;
  return [{ ...own, kind: 'fact', label, hasCrown: false, cells, ...(tone !== 'plain' && { tone }) }];
}

function messageEvents(message: Message, move: number, run: Run): readonly TimedEvent[] {
  const { at, arrives, label, isLost, isUnderWay } = message;
  const from = laneOf(run, message.from);
  const node = laneOf(run, message.to);
  const id = `${at} ${from} ${label}`;
  const fate = isUnderWay ? 'flight' : 'arrival';
  return [
    { kind: 'sending', move, at, node: from, id, label, waiting: [] },
    { kind: isLost ? 'loss' : fate, move, at: arrives, node, from, sending: id, label },
  ];
}

/** Every interval has an `until`, even one that outlasts its run. So it has only ended if the run goes on that long. */
function hasEnded({ kind, until }: Interval, run: Run, now: number): boolean {
  if (until > now) return false;
  if (kind === 'span' && (isHistory(run) || run.timeAxis)) return true;
  return run.events.some((event) => {
    if ('until' in event && event.until > until) return true;
    const time = event.kind === 'message' && !event.isUnderWay ? event.arrives : event.at;
    return kind === 'cut' ? time > until : time >= until;
  });
}

/** Whether the run has no messages, and nothing else happens on a lane during an operation. These are then drawn as boxes. */
const isHistory = ({ events }: Run): boolean =>
  events.every((one) => {
    if (one.kind !== 'span') return one.kind === 'local';
    const isInside = (other: RunEvent): boolean =>
      other !== one && 'node' in other && other.node === one.node && one.at <= other.at && other.at < one.until;
    return one.isInCharge === undefined && !events.some(isInside);
  });
