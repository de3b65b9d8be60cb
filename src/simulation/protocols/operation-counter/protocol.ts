/**
 * An operation-based counter: replicas send each increment rather than their state. Each increment must take effect
 * exactly once, so the sender resends it until it's acknowledged, and the receiver deduplicates it by its sequence
 * number. The model leaves out causal ordering, which a counter doesn't need.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface OperationCounterOptions {
  /** Whether a replica skips an increment whose sequence number it has already seen. Defaults to true. */
  readonly skipsSeen?: boolean;
  /** Whether those numbers are persisted with the count, rather than kept only in memory. Defaults to true. */
  readonly savesSeen?: boolean;
  readonly broken?: OperationCounterBrokenRule | undefined;
}
export type OperationCounterBrokenRule = 'duplicatesCount' | 'lossesAreNotMended';

/** `number` is the increment's sequence number. Each replica numbers its own increments, starting at 1. */
type OperationCounterMessage = { readonly kind: 'increment' | 'acknowledge'; readonly number: number };
export interface OperationCounterDurable {
  readonly value: number;
  /**
   * For each replica, including this one, how many of its increments have been counted here. Duplicates are left out.
   */
  readonly delivered: readonly number[];
  /** For each peer, how many of this replica's increments it has acknowledged. */
  readonly acknowledged: readonly number[];
}
export type OperationCounter = Protocol<
  OperationCounterDurable,
  // The volatile state. If `savesSeen` is false, it holds the highest sequence number seen from each peer, and is used
  // for deduplication instead of `delivered`. Otherwise it's `null`.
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
  /** Sends each peer the first increment that it hasn't acknowledged, so that increments are counted in sequence. */
  const sendNextIncrements = ({ delivered, acknowledged }: OperationCounterDurable, self: NodeId) =>
    acknowledged.flatMap((count, to) =>
      to !== self && count < (delivered[self] ?? 0) ? [send(to, { kind: 'increment', number: count + 1 })] : [],
    );

  return {
    name: 'Operation-based counter',
    newDisk: (_, size) => {
      const zeros = Array.from({ length: size }, () => 0);
      return { value: 0, delivered: zeros, acknowledged: zeros };
    },
    boot: ({ delivered }) => ({
      volatile: savesSeen ? null : delivered.map(() => 0),
      effects: broken === 'lossesAreNotMended' ? [] : [resendTimer],
    }),
    step: (durable, volatile, event, { self }) => {
      const { value, delivered, acknowledged } = durable;
      if (event.kind === 'timer') {
        return { durable, volatile, effects: [...sendNextIncrements(durable, self), resendTimer] };
      }
      if (event.kind === 'request') {
        const nextDurable = {
          value: value + 1,
          delivered: delivered.with(self, (delivered[self] ?? 0) + 1),
          acknowledged,
        };
        return {
          durable: nextDurable,
          volatile,
          effects: [...sendNextIncrements(nextDurable, self), respond(event.operation, null)],
        };
      }
      const { from, message } = event;
      const { number } = message;
      if (message.kind === 'acknowledge') {
        if (number <= (acknowledged[from] ?? 0)) return { durable, volatile, effects: [] };
        const nextDurable = { value, delivered, acknowledged: acknowledged.with(from, number) };
        return {
          durable: nextDurable,
          volatile,
          effects: sendNextIncrements(nextDurable, self).filter(({ to }) => to === from),
        };
      }
      const deliveredCount = delivered[from] ?? 0;
      // `volatile` is only set if `savesSeen` is false. A restart then resets it, so duplicates can be counted again.
      const isKnownDuplicate =
        skipsSeen && broken !== 'duplicatesCount' && number <= (volatile?.[from] ?? deliveredCount);
      // An increment that arrives before an earlier one is neither counted nor acknowledged, so the sender has to
      // resend it.
      const shouldCount = number <= deliveredCount + 1 && !isKnownDuplicate;
      const nextDurable = {
        value: value + (shouldCount ? 1 : 0),
        delivered: delivered.with(from, shouldCount ? Math.max(deliveredCount, number) : deliveredCount),
        acknowledged,
      };
      return {
        durable: nextDurable,
        volatile: volatile && shouldCount ? volatile.with(from, Math.max(volatile[from] ?? 0, number)) : volatile,
        effects: number > deliveredCount + 1 ? [] : [send(from, { kind: 'acknowledge', number })],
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
      summary: ({ value, delivered, acknowledged }, seenInMemory, self) => ({
        facts: [
          { name: 'value', column: 'value', value: `${value}`, isOnDisk: true },
          // How many of this replica's increments each peer has acknowledged. Only two peers are shown, because a
          // summary holds at most three facts.
          ...acknowledged
            .flatMap((count, peer) =>
              peer === self
                ? []
                : [{ name: `${nodeLetter(peer)} confirmed`, value: `${count} of ${delivered[self]}`, isOnDisk: true }],
            )
            .slice(0, 2),
        ],
        // If `savesSeen` is false and the node is down, it has no sequence numbers to show.
        ...((savesSeen || seenInMemory) && {
          row: {
            name: 'increments heard of',
            cells: (seenInMemory?.with(self, delivered[self] ?? 0) ?? delivered).map((count, node) => ({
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
