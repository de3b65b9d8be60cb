/**
 * Two replicas, each with one client, and the link between them. While the link is cut, a replica either answers from
 * its own copy or refuses to answer. This is the smallest version of the CAP theorem as Gilbert and Lynch prove it. The
 * model leaves out further replicas, quorums, and nodes that fail.
 */
import {
  describeRegisterRequest,
  type RegisterRequest,
  type RegisterResponse,
} from '#simulation/protocols/kit/families/register-history.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

/**
 * What a replica may do if it hears nothing from the other one. With `either`, whoever chooses the moves decides each
 * time.
 */
export type PartitionBehavior = 'answers' | 'refuses' | 'either';

export interface SplitLinkOptions {
  readonly alone: PartitionBehavior;
}

/**
 * A copy of the register. Of two copies, the one with the larger count wins. If the counts are equal, the copy written
 * by the replica with the higher number wins.
 */
interface Copy {
  readonly count: number;
  readonly writer: NodeId;
  readonly value: string | null;
}
interface PendingRequest {
  readonly operation: OperationId;
  readonly request: RegisterRequest;
}
type SplitLinkMessage =
  | ({ readonly kind: 'ask' | 'forward' } & PendingRequest)
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly response: RegisterResponse }
  | { readonly kind: 'copy'; readonly held: Copy };
type SplitLinkTimer = 'answerAlone' | 'refuse' | 'copy';

export interface SplitLinkVolatile {
  /** At replica B: the request that it has forwarded to A. */
  readonly open: PendingRequest | null;
}
export type SplitLink = Protocol<
  Copy,
  SplitLinkVolatile,
  SplitLinkMessage,
  SplitLinkTimer,
  RegisterRequest,
  RegisterResponse
>;
type Reaction = ReturnType<SplitLink['step']>;

export const primaryNode: NodeId = 0;
export const secondaryNode: NodeId = 1;

const clientOf = (replica: NodeId): NodeId => replica + 2;
const replicaOf = (client: NodeId): NodeId => client - 2;
const isClient = (node: NodeId): boolean => node > secondaryNode;

/**
 * Node 0 is replica A, which handles every request itself. Node 1 is replica B, which forwards its requests to A. Node
 * 2 is A's client, and node 3 is B's.
 */
export function splitLink({ alone }: SplitLinkOptions): SplitLink {
  /** Carries out a request on the replica's own copy, and answers it. */
  const serve = (held: Copy, { operation, request }: PendingRequest, self: NodeId, to: NodeId): Reaction => {
    if (request.kind === 'read') {
      const response: RegisterResponse = { kind: 'read', value: held.value };
      return { durable: held, volatile: { open: null }, effects: [send(to, { kind: 'answer', operation, response })] };
    }
    const written = { count: held.count + 1, writer: self, value: request.value };
    const answer = send(to, { kind: 'answer', operation, response: { kind: 'written' } });
    return {
      durable: written,
      volatile: { open: null },
      effects: [answer, ...(alone === 'refuses' ? [] : sendCopy(written, self))],
    };
  };

  /**
   * Sends the replica's copy to the other replica, and again after a while, because no answer says that a copy has
   * arrived.
   */
  const sendCopy = (held: Copy, self: NodeId) => [send(1 - self, { kind: 'copy', held }), setTimer('copy', 30)];

  const forward = (held: Copy, open: PendingRequest): Reaction => ({
    durable: held,
    volatile: { open },
    effects: [
      send(primaryNode, { kind: 'forward', ...open }),
      ...(alone === 'refuses' ? [] : [setTimer('answerAlone', 40, 60)]),
      ...(alone === 'answers' ? [] : [setTimer('refuse', 40, 60)]),
    ],
  });
  const stopWaiting = [clearTimer('answerAlone'), clearTimer('refuse')];

  const receive = (
    held: Copy,
    { open }: SplitLinkVolatile,
    from: NodeId,
    message: SplitLinkMessage,
    self: NodeId,
  ): Reaction => {
    if (message.kind === 'copy') {
      return { durable: isLater(message.held, held) ? message.held : held, volatile: { open }, effects: [] };
    }
    if (message.kind === 'answer') {
      const { operation, response } = message;
      if (isClient(self)) return { durable: held, volatile: { open }, effects: [respond(operation, response)] };
      if (open?.operation !== operation) return { durable: held, volatile: { open }, effects: [] };
      return { durable: held, volatile: { open: null }, effects: [send(clientOf(self), message), ...stopWaiting] };
    }
    const { operation, request } = message;
    return self === primaryNode
      ? serve(held, { operation, request }, self, from)
      : forward(held, { operation, request });
  };

  const onTimer = (held: Copy, { open }: SplitLinkVolatile, timer: SplitLinkTimer, self: NodeId): Reaction => {
    if (timer === 'copy') return { durable: held, volatile: { open }, effects: sendCopy(held, self) };
    if (open === null) return { durable: held, volatile: { open }, effects: [] };
    if (timer === 'answerAlone') {
      const served = serve(held, open, self, clientOf(self));
      return { ...served, effects: [...served.effects, ...stopWaiting] };
    }
    const refusal = { kind: 'answer', operation: open.operation, response: { kind: 'refused' } } as const;
    return { durable: held, volatile: { open: null }, effects: [send(clientOf(self), refusal), ...stopWaiting] };
  };

  return {
    name: 'Split link',
    newDisk: () => ({ count: 0, writer: 0, value: null }),
    boot: () => ({ volatile: { open: null }, effects: [] }),
    step: (held, volatile, event, { self }) => {
      if (event.kind === 'request') {
        const { operation, request } = event;
        return { durable: held, volatile, effects: [send(replicaOf(self), { kind: 'ask', operation, request })] };
      }
      if (event.kind === 'timer') return onTimer(held, volatile, event.timer, self);
      return receive(held, volatile, event.from, event.message, self);
    },
    labels: {
      message: (message) => {
        if (message.kind === 'copy') return `Copy(${message.held.value ?? 'nothing'})`;
        if (message.kind === 'answer') return `Answer(${responseText(message.response)})`;
        return `${message.kind === 'ask' ? 'Ask' : 'Forward'}(${requestText(message.request)})`;
      },
      describeMessage: (message) => {
        if (message.kind === 'copy') {
          return { brief: `copy of ${message.held.value}`, noun: `copy of ${message.held.value}` };
        }
        if (message.kind === 'answer') {
          const answer = responseText(message.response);
          return { brief: message.response.kind === 'read' ? `has ${answer}` : answer, noun: `answer “${answer}”` };
        }
        const { request } = message;
        const noun = request.kind === 'read' ? 'read' : `write of ${request.value}`;
        return { brief: requestText(request), noun: message.kind === 'ask' ? noun : `forwarded ${noun}` };
      },
      messageKind: (message) => {
        if (message.kind === 'answer') return message.response.kind === 'refused' ? 'refusal' : 'answer';
        return 'request' in message && message.request.kind === 'read' ? 'question' : 'data';
      },
      timer: (timer) =>
        ({ answerAlone: 'timer to answer alone', refuse: 'timer to refuse', copy: 'copy timer' })[timer],
      timerSentence: (timer, node) =>
        `${node} ${{ answerAlone: 'answers from its own copy', refuse: 'refuses to answer', copy: 'sends its copy again' }[timer]}`,
      request: requestText,
      requestSentence: describeRegisterRequest,
      response: responseText,
      role: (_, { open }) => (open ? 'asks A' : null),
      change: (before, after) => (before.durable.value === after.durable.value ? null : `holds ${after.durable.value}`),
      summary: (held, volatile, self) =>
        isClient(self) ? {} : replicaSummary(held, volatile?.open, self === primaryNode && volatile !== null),
      nodeNoun: (self) => (isClient(self) ? `${nodeLetter(replicaOf(self))}’s client` : undefined),
      node: (self) => (isClient(self) ? `Client of ${nodeLetter(replicaOf(self))}` : nodeLetter(self)),
    },
  };
}

const requestText = (request: RegisterRequest): string => (request.kind === 'read' ? 'read' : `write ${request.value}`);
const responseText = (response: RegisterResponse): string =>
  response.kind === 'read' ? (response.value ?? 'nothing') : response.kind;
const isLater = (one: Copy, other: Copy): boolean =>
  one.count > other.count || (one.count === other.count && one.writer > other.writer);

const replicaSummary = (
  { count, writer, value }: Copy,
  open: PendingRequest | null | undefined,
  isInCharge: boolean,
): NodeSummary => ({
  isInCharge,
  facts: [
    { name: 'holds', column: 'value', value: value ?? 'nothing', isOnDisk: true },
    ...(count > 0
      ? [{ name: 'version', column: 'detail' as const, value: `${count} by ${nodeLetter(writer)}`, isOnDisk: true }]
      : []),
    ...(open ? [{ name: 'asks A to', value: requestText(open.request) }] : []),
  ],
});
