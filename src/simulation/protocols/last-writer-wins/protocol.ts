/**
 * A register that's replicated on every node, where the write with the highest timestamp wins. With hybrid logical
 * clocks, a new timestamp is higher than any that the writer has seen. But if two writers haven't seen each other's
 * writes, one write is still silently lost. The model leaves out tombstones, multiple keys and bounds on clock skew.
 */
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import {
  describeRegisterRequest,
  type RegisterRequest,
  type RegisterResponse,
} from '#simulation/protocols/kit/families/register-history.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface LastWriterWinsOptions {
  readonly broken?: LastWriterWinsBrokenRule | undefined;
}
/** With `ignoresSeenStamps`, timestamps are plain physical clock readings. */
export type LastWriterWinsBrokenRule = 'ignoresSeenStamps';

/** Timestamps are compared from left to right: by time, then by the counter within that time, then by writer. */
export type WriteTimestamp = readonly [time: number, count: number, writer: NodeId];
export interface TimestampedValue {
  readonly value: string;
  readonly stamp: WriteTimestamp;
}
export interface LastWriterWinsDurable {
  readonly register: TimestampedValue | null;
  /**
   * The value that this node's client last wrote. This and `over` are only for checks, and the protocol never reads
   * them.
   */
  readonly wrote: string | null;
  /** The value that the node held just before that write (the value it was written over). */
  readonly over: string | null;
}
type LastWriterWinsMessage = { readonly kind: 'copy'; readonly register: TimestampedValue };
export type LastWriterWins = Protocol<
  LastWriterWinsDurable,
  null,
  LastWriterWinsMessage,
  'sync',
  RegisterRequest,
  RegisterResponse
>;

const syncTimer = setTimer('sync', 10, 15);

/**
 * All nodes follow the same rules (Johnson & Thomas 1975, RFC 677, for last writer wins; Kulkarni et al. 2014 for
 * hybrid logical clocks).
 */
export function lastWriterWins({ broken }: LastWriterWinsOptions = {}): LastWriterWins {
  /**
   * Kulkarni et al., figure 5: higher than every timestamp seen so far, but as close to the physical clock as possible.
   * With `ignoresSeenStamps`, it's just the physical clock.
   */
  const createTimestamp = (latestStamp: WriteTimestamp | undefined, clock: number, self: NodeId): WriteTimestamp => {
    if (broken === 'ignoresSeenStamps' || !latestStamp || clock > latestStamp[0]) return [clock, 0, self];
    return [latestStamp[0], latestStamp[1] + 1, self];
  };

  return {
    name: 'Last writer wins',
    newDisk: () => ({ register: null, wrote: null, over: null }),
    boot: () => ({ volatile: null, effects: [syncTimer] }),
    step: (durable, volatile, event, { self, size, clock }) => {
      const { register } = durable;
      if (event.kind === 'message') {
        return {
          durable: { ...durable, register: pickNewer(register, event.message.register) },
          volatile,
          effects: [],
        };
      }
      if (event.kind === 'timer') {
        const broadcast = register ? otherNodes(self, size).map((to) => send(to, { kind: 'copy', register })) : [];
        return { durable, volatile, effects: [...broadcast, syncTimer] };
      }
      const { operation, request } = event;
      if (request.kind === 'read') {
        return {
          durable,
          volatile,
          effects: [respond(operation, { kind: 'read', value: register?.value ?? null })],
        };
      }
      const { value } = request;
      const nextRegister = pickNewer(register, { value, stamp: createTimestamp(register?.stamp, clock, self) });
      return {
        durable: { register: nextRegister, wrote: value, over: register?.value ?? null },
        volatile,
        effects: [respond(operation, { kind: 'written' })],
      };
    },
    labels: {
      message: ({ register }) => `${register.value} at ${formatWriteTimestamp(register.stamp)}`,
      describeMessage: ({ register: { value, stamp } }) => ({
        brief: `${value} at ${formatWriteTimestamp(stamp)}`,
        noun: `copy of ${value} with timestamp ${formatWriteTimestamp(stamp)}`,
      }),
      messageOnBoard: ({ register: { value, stamp } }) =>
        `${value} at ${formatWriteTimestamp(stamp)} by ${nodeLetter(stamp[2])}`,
      timer: () => 'sync timer',
      firings: ['copy to send', 'copies to send'],
      timerSentence: (_, node) => `${node} sends its copy to the others`,
      request: (request) => (request.kind === 'write' ? `write ${request.value}` : 'read'),
      requestSentence: (request, node) => describeRegisterRequest(request, `${node}’s user`),
      response: (response) => (response.kind === 'read' ? (response.value ?? 'nothing') : response.kind),
      role: ({ register }) => (register ? `${register.value} at ${formatWriteTimestamp(register.stamp)}` : null),
      summary: ({ register }) => ({
        facts: [
          { name: 'value', column: 'value', value: register?.value ?? 'nothing', isOnDisk: true },
          ...(register
            ? [
                {
                  name: 'timestamp',
                  column: 'detail' as const,
                  // Show the writer too, because it breaks ties between equal times.
                  value: `${formatWriteTimestamp(register.stamp)} by ${nodeLetter(register.stamp[2])}`,
                  isOnDisk: true,
                },
              ]
            : []),
        ],
      }),
    },
  };
}

/** Formats a timestamp as "5", or as "5+1" if its counter isn't 0. The writer is left out. */
export const formatWriteTimestamp = ([time, count]: WriteTimestamp): string =>
  count > 0 ? `${time}+${count}` : `${time}`;

const isLater = (
  [time, count, writer]: WriteTimestamp,
  [otherTime, otherCount, otherWriter]: WriteTimestamp,
): boolean =>
  time > otherTime || (time === otherTime && (count > otherCount || (count === otherCount && writer > otherWriter)));
/** Returns the value with the later timestamp, or `local` if the timestamps are equal. */
const pickNewer = (local: TimestampedValue | null, incoming: TimestampedValue): TimestampedValue =>
  local && !isLater(incoming.stamp, local.stamp) ? local : incoming;
