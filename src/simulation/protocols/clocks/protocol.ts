/**
 * Processes that timestamp their events with a clock of the chosen kind, and send the timestamp along with each
 * message. The model leaves out clock synchronisation, and nothing uses the timestamps: we only compare them with the
 * order in which events really caused each other.
 */
import { assert } from '#base/assert.ts';
import { respond, send } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';
import {
  initialTimestamp,
  mergeTimestamps,
  nextTimestamp,
  formatClockTimestamp,
  type ClockKind,
  type Timestamp,
} from './timestamps.ts';

export interface ClocksOptions {
  readonly kind: ClockKind;
  /** The rules behind `receiptDoesNotAdvance` and `clockIsNotSaved`, for a system that lacks both. */
  readonly catchesUp?: boolean;
  readonly isSaved?: boolean;
  readonly broken?: ClocksBrokenRule | undefined;
}
export type ClocksBrokenRule = 'receiptDoesNotAdvance' | 'eventsDoNotAdvance' | 'clockIsNotSaved';

/** A local event, or a message to another process. */
export interface ClockRequest {
  readonly name: string;
  readonly to: NodeId | null;
}
/** `past` records the true causes of the event as a vector. It serves as the answer key, and no clock reads it. */
export interface StampedEvent {
  readonly name: string;
  readonly stamp: Timestamp;
  readonly past: Timestamp;
}
interface ClockMessage extends StampedEvent {
  readonly kind: 'note';
}
export interface ClocksDurable {
  readonly stamp: Timestamp;
  readonly events: readonly StampedEvent[];
}
export interface ClocksVolatile {
  /** The clock's current value, of which the disk has a copy. */
  readonly stamp: Timestamp;
}
export type Clocks = Protocol<ClocksDurable, ClocksVolatile, ClockMessage, 'none', ClockRequest, Timestamp>;

/**
 * Each request is an event at its process, and so is each receipt of a message. The answer to a request is the event's
 * timestamp.
 */
export function clocks({
  kind,
  broken,
  catchesUp = broken !== 'receiptDoesNotAdvance',
  isSaved = broken !== 'clockIsNotSaved',
}: ClocksOptions): Clocks {
  /** Gives an event its timestamp. `past` is always right, even if a broken rule makes the timestamp wrong. */
  const stampEvent = (
    name: string,
    durable: ClocksDurable,
    known: Timestamp,
    past: Timestamp,
    self: NodeId,
    clock: number,
  ) => {
    const stamp =
      broken === 'eventsDoNotAdvance' && kind !== 'physical' ? known : nextTimestamp(kind, known, self, clock);
    const happened: StampedEvent = { name, stamp, past: nextTimestamp('vector', past, self, clock) };
    return {
      happened,
      durable: { stamp: isSaved ? stamp : durable.stamp, events: [...durable.events, happened] },
      volatile: { stamp },
    };
  };

  return {
    name: 'Clocks',
    newDisk: (_, size) => ({ stamp: initialTimestamp(kind, size), events: [] }),
    boot: ({ stamp }) => ({ volatile: { stamp }, effects: [] }),
    step: (durable, { stamp }, event, { self, size, clock }) => {
      const past = durable.events.at(-1)?.past ?? initialTimestamp('vector', size);
      if (event.kind === 'request') {
        const { name, to } = event.request;
        const { happened, ...states } = stampEvent(name, durable, stamp, past, self, clock);
        const answer = respond(event.operation, happened.stamp);
        return {
          ...states,
          effects: to === null ? [answer] : [send(to, { kind: 'note', ...happened }), answer],
        };
      }
      assert(event.kind === 'message', 'clocks set no timers');
      const { message } = event;
      const known = catchesUp ? mergeTimestamps(kind, stamp, message.stamp) : stamp;
      const { happened: _, ...states } = stampEvent(
        `got ${message.name}`,
        durable,
        known,
        mergeTimestamps('vector', past, message.past),
        self,
        clock,
      );
      return { ...states, effects: [] };
    },
    labels: {
      message: ({ name, stamp }) => `${name} @ ${formatClockTimestamp(kind, stamp)}`,
      describeMessage: ({ name, stamp }) => ({
        brief: name,
        noun: `${name} with timestamp ${formatClockTimestamp(kind, stamp)}`,
      }),
      messageOnBoard: ({ name, stamp }) => `${name} at ${formatClockTimestamp(kind, stamp)}`,
      timer: () => '',
      request: ({ name, to }) => (to === null ? `do ${name}` : `send ${name} to ${nodeLetter(to)}`),
      requestSentence: ({ name, to }, node) =>
        to === null ? `The event “${name}” happens on ${node}` : `${node} sends its ${name} to ${nodeLetter(to)}`,
      response: (stamp) => `stamped ${formatClockTimestamp(kind, stamp)}`,
      role: () => null,
      change: (before, after) => {
        const [news] = after.durable.events.slice(before.durable.events.length);
        return news === undefined ? null : `${news.name} @ ${formatClockTimestamp(kind, news.stamp)}`;
      },
      summary: ({ stamp: saved, events }, volatile) => {
        const value = formatClockTimestamp(kind, (volatile ?? { stamp: saved }).stamp);
        return {
          facts: [{ name: 'last timestamp', value, isOnDisk: value === formatClockTimestamp(kind, saved) }],
          row: {
            name: 'events',
            isHistory: true,
            cells: events.map(({ name, stamp }) => ({ text: name, tag: formatClockTimestamp(kind, stamp) })),
            isOnDisk: true,
          },
        };
      },
    },
  };
}
