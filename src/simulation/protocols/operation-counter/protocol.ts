/**
 * An operation-based counter: replicas send each increment instead of their state. Each increment must therefore take
 * effect exactly once, so a replica resends it until it is acknowledged, and the receiver uses its number to count it
 * only once. The model leaves out causal order, which a counter does not need.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface OperationCounterOptions {
  /** Whether a replica skips an increment whose number it has seen. By default it does. */
  readonly skipsSeen?: boolean;
  /** Whether it saves those numbers together with the count, and not only in memory. By default it does. */
  readonly savesSeen?: boolean;
  readonly broken?: OperationCounterBrokenRule | undefined;
}
export type OperationCounterBrokenRule = 'duplicatesCount' | 'lossesAreNotMended';

/** Each replica numbers its own increments, starting at 1. */
type OperationCounterMessage = { readonly kind: 'increment' | 'acknowledge'; readonly number: number };
export interface OperationCounterDurable {
  readonly value: number;
  /** For each replica, how many of its increments have been counted here. */
  readonly delivered: readonly number[];
  /** For each peer, how many of this replica's increments it has acknowledged. */
  readonly acknowledged: readonly number[];
}
export type OperationCounter = Protocol<
  OperationCounterDurable,
  // A replica that does not save the numbers it has seen keeps them here, and only checks read `delivered` for its peers.
  readonly number[] | null,
  OperationCounterMessage,
  'resend',
  'increment',
  null
>;

const resendTimer = setTimer('resend', 10, 15);

/** All nodes follow the same rules (Shapiro et al. 2011, A comprehensive study, specification 5). */
export function operationCounter({
  broken,
  skipsSeen = true,
  savesSeen = true,
}: OperationCounterOptions = {}): OperationCounter {
  /**
   * Sends each peer the first increment that it has not acknowledged, so that increments are counted in the order of
   * their numbers.
   */
  const sendNext = ({ delivered, acknowledged }: OperationCounterDurable, self: NodeId) =>
    acknowledged.flatMap((count, to) =>
      to !== self && count < (delivered[self] ?? 0) ? [send(to, { kind: 'increment', number: count + 1 })] : [],
    );

  return {
    name: 'Operation-based counter',
    newDisk: (_, size) => {
      const none = Array.from({ length: size }, () => 0);
      return { value: 0, delivered: none, acknowledged: none };
    },
    boot: ({ delivered }) => ({
      volatile: savesSeen ? null : delivered.map(() => 0),
      effects: broken === 'lossesAreNotMended' ? [] : [resendTimer],
    }),
    step: (durable, volatile, event, { self }) => {
      const { value, delivered, acknowledged } = durable;
      if (event.kind === 'timer') return { durable, volatile, effects: [...sendNext(durable, self), resendTimer] };
      if (event.kind === 'request') {
        const after = { value: value + 1, delivered: delivered.with(self, (delivered[self] ?? 0) + 1), acknowledged };
        return {
          durable: after,
          volatile,
          effects: [...sendNext(after, self), respond(event.operation, null)],
        };
      }
      const { from, message } = event;
      const { number } = message;
      if (message.kind === 'acknowledge') {
        if (number <= (acknowledged[from] ?? 0)) return { durable, volatile, effects: [] };
        const after = { value, delivered, acknowledged: acknowledged.with(from, number) };
        return {
          durable: after,
          volatile,
          effects: sendNext(after, self).filter(({ to }) => to === from),
        };
      }
      const known = delivered[from] ?? 0;
      const isRecognised = skipsSeen && broken !== 'duplicatesCount' && number <= (volatile?.[from] ?? known);
      const isCounted = number <= known + 1 && !isRecognised;
      const after = {
        value: value + (isCounted ? 1 : 0),
        delivered: delivered.with(from, isCounted ? Math.max(known, number) : known),
        acknowledged,
      };
      return {
        durable: after,
        volatile: volatile && isCounted ? volatile.with(from, Math.max(volatile[from] ?? 0, number)) : volatile,
        effects: number > known + 1 ? [] : [send(from, { kind: 'acknowledge', number })],
      };
    },
    labels: {
      message: ({ kind, number }) => (kind === 'increment' ? `increment no. ${number}` : `has no. ${number}`),
      describeMessage: ({ kind, number }) =>
        kind === 'increment'
          ? { brief: `+1 (no. ${number})`, noun: `increment no. ${number}` }
          : { brief: `got no. ${number}`, noun: `confirmation of increment no. ${number}` },
      messageKind: createMessageKindLookup({ acknowledge: 'answer' }),
      timer: () => 'resend timer',
      timerSentence: (_, node) => `${node} resends what is unconfirmed`,
      request: () => 'increment',
      requestSentence: (_, node) => `Add 1 on ${node}`,
      response: () => 'done',
      role: ({ value }) => `${value}`,
      summary: ({ value, delivered, acknowledged }, seen, self) => ({
        facts: [
          { name: 'value', column: 'value', value: `${value}`, isOnDisk: true },
          // The replica resends its own increments to these peers until they have acknowledged all of them.
          ...acknowledged
            .flatMap((count, peer) =>
              peer === self
                ? []
                : [{ name: `${nodeLetter(peer)} confirmed`, value: `${count} of ${delivered[self]}`, isOnDisk: true }],
            )
            .slice(0, 2),
        ],
        ...((savesSeen || seen) && {
          row: {
            name: 'increments heard of',
            cells: (seen?.with(self, delivered[self] ?? 0) ?? delivered).map((count, node) => ({
              text: `${count}`,
              tag: nodeLetter(node),
            })),
            isOnDisk: savesSeen,
          },
        }),
      }),
    },
  };
}
