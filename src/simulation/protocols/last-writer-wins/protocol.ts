/**
 * A register that every node keeps a copy of, in which the write with the largest timestamp wins. With hybrid logical
 * clocks, a new timestamp is larger than any that the writer has seen. But if two writers have not seen each other's
 * writes, one write is still lost, and nobody is told. The model leaves out tombstones, several keys, and limits on how
 * far a clock may be off.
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
/** With `ignoresSeenStamps`, the timestamps are plain readings of physical clocks. */
export type LastWriterWinsBrokenRule = 'ignoresSeenStamps';

/** Stamps are compared from left to right: first by time, then by the count within that time, then by writer. */
export type WriteTimestamp = readonly [time: number, count: number, writer: NodeId];
export interface TimestampedValue {
  readonly value: string;
  readonly stamp: WriteTimestamp;
}
export interface LastWriterWinsDurable {
  readonly register: TimestampedValue | null;
  /** What this node's client last wrote. The protocol never reads this or `over`, which are there for the checks. */
  readonly wrote: string | null;
  /** The value that the node held just before that write. */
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
  /** Kulkarni et al., figure 5: larger than every stamp seen so far, but as close to the physical clock as possible. */
  const stampAfter = (seen: WriteTimestamp | undefined, clock: number, self: NodeId): WriteTimestamp => {
    if (broken === 'ignoresSeenStamps' || !seen || clock > seen[0]) return [clock, 0, self];
    return [seen[0], seen[1] + 1, self];
  };

  return {
    name: 'Last writer wins',
    newDisk: () => ({ register: null, wrote: null, over: null }),
    boot: () => ({ volatile: null, effects: [syncTimer] }),
    step: (durable, volatile, event, { self, size, clock }) => {
      const { register } = durable;
      if (event.kind === 'message') {
        return { durable: { ...durable, register: newer(register, event.message.register) }, volatile, effects: [] };
      }
      if (event.kind === 'timer') {
        const copies = register ? otherNodes(self, size).map((to) => send(to, { kind: 'copy', register })) : [];
        return { durable, volatile, effects: [...copies, syncTimer] };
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
      const written = newer(register, { value, stamp: stampAfter(register?.stamp, clock, self) });
      return {
        durable: { register: written, wrote: value, over: register?.value ?? null },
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
                  // Of two equal times, the writer decides which one is later.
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

export const formatWriteTimestamp = ([time, count]: WriteTimestamp): string =>
  count > 0 ? `${time}+${count}` : `${time}`;

const isLater = (
  [time, count, writer]: WriteTimestamp,
  [otherTime, otherCount, otherWriter]: WriteTimestamp,
): boolean =>
  time > otherTime || (time === otherTime && (count > otherCount || (count === otherCount && writer > otherWriter)));
const newer = (one: TimestampedValue | null, other: TimestampedValue): TimestampedValue =>
  one && !isLater(other.stamp, one.stamp) ? one : other;
