/**
 * Processes that timestamp their events with the chosen kind of clock, and attach the timestamp to each message. The
 * model leaves out clock synchronisation. Nothing acts on the timestamps: we only compare them with the events' true
 * causal order.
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
  /**
   * Whether receiving a message advances the clock past the message's timestamp. Setting this to false has the same
   * effect as `receiptDoesNotAdvance`, but it can be combined with other mistakes.
   */
  readonly catchesUp?: boolean;
  /** Whether the clock is persisted, so that it survives a restart. False has the same effect as `clockIsNotSaved`. */
  readonly isSaved?: boolean;
  readonly broken?: ClocksBrokenRule | undefined;
}
export type ClocksBrokenRule = 'receiptDoesNotAdvance' | 'eventsDoNotAdvance' | 'clockIsNotSaved';

/** Sends a message to the process `to`, or triggers a local event if `to` is `null`. */
export interface ClockRequest {
  readonly name: string;
  readonly to: NodeId | null;
}
/**
 * `stamp` is the timestamp from the chosen clock. `past` is an always-correct vector timestamp, which checks use as the
 * ground truth. It never affects `stamp`.
 */
export interface StampedEvent {
  readonly name: string;
  readonly stamp: Timestamp;
  readonly past: Timestamp;
}
interface ClockMessage extends StampedEvent {
  readonly kind: 'note';
}
export interface ClocksDurable {
  /** The clock value that the process restarts from. If `isSaved` is false, it stays at its initial value. */
  readonly stamp: Timestamp;
  /** Every event that has happened on this process, oldest first. */
  readonly events: readonly StampedEvent[];
}
export interface ClocksVolatile {
  /** The clock's current value. It's also persisted, unless `isSaved` is false. */
  readonly stamp: Timestamp;
}
export type Clocks = Protocol<ClocksDurable, ClocksVolatile, ClockMessage, 'none', ClockRequest, Timestamp>;

/**
 * Each request is an event on its process, and so is each message received. The response to a request is the event's
 * timestamp.
 */
export function clocks({
  kind,
  broken,
  catchesUp = broken !== 'receiptDoesNotAdvance',
  isSaved = broken !== 'clockIsNotSaved',
}: ClocksOptions): Clocks {
  /** Timestamps and records an event. `past` is always correct, even if a disabled rule makes the timestamp wrong. */
  const stampEvent = (
    name: string,
    durable: ClocksDurable,
    currentStamp: Timestamp,
    past: Timestamp,
    self: NodeId,
    clock: number,
  ) => {
    const stamp =
      broken === 'eventsDoNotAdvance' && kind !== 'physical'
        ? currentStamp
        : nextTimestamp(kind, currentStamp, self, clock);
    const stampedEvent: StampedEvent = { name, stamp, past: nextTimestamp('vector', past, self, clock) };
    return {
      stampedEvent,
      durable: { stamp: isSaved ? stamp : durable.stamp, events: [...durable.events, stampedEvent] },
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
        const { stampedEvent, ...states } = stampEvent(name, durable, stamp, past, self, clock);
        const response = respond(event.operation, stampedEvent.stamp);
        return {
          ...states,
          effects: to === null ? [response] : [send(to, { kind: 'note', ...stampedEvent }), response],
        };
      }
      assert(event.kind === 'message', 'clocks set no timers');
      const { message } = event;
      const mergedStamp = catchesUp ? mergeTimestamps(kind, stamp, message.stamp) : stamp;
      const { stampedEvent: _, ...states } = stampEvent(
        `got ${message.name}`,
        durable,
        mergedStamp,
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
        const [newEvent] = after.durable.events.slice(before.durable.events.length);
        return newEvent === undefined ? null : `${newEvent.name} @ ${formatClockTimestamp(kind, newEvent.stamp)}`;
      },
      summary: ({ stamp: savedStamp, events }, volatile) => {
        const value = formatClockTimestamp(kind, (volatile ?? { stamp: savedStamp }).stamp);
        return {
          facts: [{ name: 'last timestamp', value, isOnDisk: value === formatClockTimestamp(kind, savedStamp) }],
          row: {
            name: 'events',
            isHistory: true,
            cells: events.map(({ name, stamp: eventStamp }) => ({
              text: name,
              tag: formatClockTimestamp(kind, eventStamp),
            })),
            isOnDisk: true,
          },
        };
      },
    },
  };
}
