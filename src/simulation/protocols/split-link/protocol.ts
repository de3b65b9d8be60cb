/**
 * Two replicas, each with one client, connected by a link. Replica B normally forwards its requests to A. While the
 * link is cut, B either responds from its own copy or rejects the request. This is the smallest version of the CAP
 * theorem, as proved by Gilbert and Lynch. The model doesn't include more replicas, quorums or node failures.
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
 * What replica B may do when A doesn't respond: respond from its own copy, or reject the request. With `either`, it
 * sets a timer for each outcome, so the player or driver that picks the moves decides each time.
 */
export type PartitionBehavior = 'answers' | 'refuses' | 'either';

export interface SplitLinkOptions {
  /** What replica B may do when it can't reach A. */
  readonly alone: PartitionBehavior;
}

/**
 * A replica's copy of the register. `count` is its version number, and the higher count wins. Ties go to the copy whose
 * `writer` has the higher node ID.
 */
interface RegisterCopy {
  readonly count: number;
  readonly writer: NodeId;
  readonly value: string | null;
}
interface PendingRequest {
  readonly operation: OperationId;
  readonly request: RegisterRequest;
}
type SplitLinkMessage =
  /** `ask` goes from a client to its replica, and `forward` from replica B to A. */
  | ({ readonly kind: 'ask' | 'forward' } & PendingRequest)
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly response: RegisterResponse }
  /** Replicates the sender's copy of the register to the other replica. */
  | { readonly kind: 'copy'; readonly held: RegisterCopy };
/** `answerAlone` and `refuse` are replica B's two ways to stop waiting for A. `copy` resends a replica's copy. */
type SplitLinkTimer = 'answerAlone' | 'refuse' | 'copy';

export interface SplitLinkVolatile {
  /** Replica B only: the request that it has forwarded to A and is waiting for a response to. */
  readonly open: PendingRequest | null;
}
export type SplitLink = Protocol<
  RegisterCopy,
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
  /** Executes a request against the replica's own copy, and sends the response. */
  const serve = (copy: RegisterCopy, { operation, request }: PendingRequest, self: NodeId, to: NodeId): Reaction => {
    if (request.kind === 'read') {
      const response: RegisterResponse = { kind: 'read', value: copy.value };
      return { durable: copy, volatile: { open: null }, effects: [send(to, { kind: 'answer', operation, response })] };
    }
    const newCopy = { count: copy.count + 1, writer: self, value: request.value };
    const sendResponse = send(to, { kind: 'answer', operation, response: { kind: 'written' } });
    return {
      durable: newCopy,
      volatile: { open: null },
      // If B always refuses, it never uses its own copy, so there's no need to replicate.
      effects: [sendResponse, ...(alone === 'refuses' ? [] : sendCopy(newCopy, self))],
    };
  };

  /**
   * Sends the replica's copy to the other replica, and sets a timer to resend it, because copies aren't acknowledged.
   */
  const sendCopy = (copy: RegisterCopy, self: NodeId) => [
    // The replicas are nodes 0 and 1, so `1 - self` is the other one.
    send(1 - self, { kind: 'copy', held: copy }),
    setTimer('copy', 30),
  ];

  const forward = (copy: RegisterCopy, pending: PendingRequest): Reaction => ({
    durable: copy,
    volatile: { open: pending },
    effects: [
      send(primaryNode, { kind: 'forward', ...pending }),
      ...(alone === 'refuses' ? [] : [setTimer('answerAlone', 40, 60)]),
      ...(alone === 'answers' ? [] : [setTimer('refuse', 40, 60)]),
    ],
  });
  const clearRequestTimers = [clearTimer('answerAlone'), clearTimer('refuse')];

  const receive = (
    copy: RegisterCopy,
    { open }: SplitLinkVolatile,
    from: NodeId,
    message: SplitLinkMessage,
    self: NodeId,
  ): Reaction => {
    if (message.kind === 'copy') {
      return { durable: isNewer(message.held, copy) ? message.held : copy, volatile: { open }, effects: [] };
    }
    if (message.kind === 'answer') {
      const { operation, response } = message;
      if (isClient(self)) return { durable: copy, volatile: { open }, effects: [respond(operation, response)] };
      // Replica B relays A's response to its client, unless it has already stopped waiting.
      if (open?.operation !== operation) return { durable: copy, volatile: { open }, effects: [] };
      return {
        durable: copy,
        volatile: { open: null },
        effects: [send(clientOf(self), message), ...clearRequestTimers],
      };
    }
    const { operation, request } = message;
    return self === primaryNode
      ? serve(copy, { operation, request }, self, from)
      : forward(copy, { operation, request });
  };

  const onTimer = (copy: RegisterCopy, { open }: SplitLinkVolatile, timer: SplitLinkTimer, self: NodeId): Reaction => {
    if (timer === 'copy') return { durable: copy, volatile: { open }, effects: sendCopy(copy, self) };
    if (open === null) return { durable: copy, volatile: { open }, effects: [] };
    if (timer === 'answerAlone') {
      const reaction = serve(copy, open, self, clientOf(self));
      return { ...reaction, effects: [...reaction.effects, ...clearRequestTimers] };
    }
    const rejection = { kind: 'answer', operation: open.operation, response: { kind: 'refused' } } as const;
    return {
      durable: copy,
      volatile: { open: null },
      effects: [send(clientOf(self), rejection), ...clearRequestTimers],
    };
  };

  return {
    name: 'Split link',
    newDisk: () => ({ count: 0, writer: 0, value: null }),
    boot: () => ({ volatile: { open: null }, effects: [] }),
    step: (copy, volatile, event, { self }) => {
      if (event.kind === 'request') {
        const { operation, request } = event;
        return { durable: copy, volatile, effects: [send(replicaOf(self), { kind: 'ask', operation, request })] };
      }
      if (event.kind === 'timer') return onTimer(copy, volatile, event.timer, self);
      return receive(copy, volatile, event.from, event.message, self);
    },
    labels: {
      message: (message) => {
        if (message.kind === 'copy') return `Copy(${message.held.value ?? 'nothing'})`;
        if (message.kind === 'answer') return `Answer(${formatResponse(message.response)})`;
        return `${message.kind === 'ask' ? 'Ask' : 'Forward'}(${formatRequest(message.request)})`;
      },
      describeMessage: (message) => {
        if (message.kind === 'copy') {
          return { brief: `copy of ${message.held.value}`, noun: `copy of ${message.held.value}` };
        }
        if (message.kind === 'answer') {
          const responseText = formatResponse(message.response);
          return {
            brief: message.response.kind === 'read' ? `has ${responseText}` : responseText,
            noun: `answer “${responseText}”`,
          };
        }
        const { request } = message;
        const noun = request.kind === 'read' ? 'read' : `write of ${request.value}`;
        return { brief: formatRequest(request), noun: message.kind === 'ask' ? noun : `forwarded ${noun}` };
      },
      messageKind: (message) => {
        if (message.kind === 'answer') return message.response.kind === 'refused' ? 'refusal' : 'answer';
        return 'request' in message && message.request.kind === 'read' ? 'question' : 'data';
      },
      timer: (timer) =>
        ({ answerAlone: 'timer to answer alone', refuse: 'timer to refuse', copy: 'copy timer' })[timer],
      timerSentence: (timer, node) =>
        `${node} ${{ answerAlone: 'answers from its own copy', refuse: 'refuses to answer', copy: 'sends its copy again' }[timer]}`,
      request: formatRequest,
      requestSentence: describeRegisterRequest,
      response: formatResponse,
      role: (_, { open }) => (open ? 'asks A' : null),
      change: (before, after) => (before.durable.value === after.durable.value ? null : `holds ${after.durable.value}`),
      summary: (copy, volatile, self) =>
        isClient(self) ? {} : summariseReplica(copy, volatile?.open, self === primaryNode && volatile !== null),
      nodeNoun: (self) => (isClient(self) ? `${nodeLetter(replicaOf(self))}’s client` : undefined),
      node: (self) => (isClient(self) ? `Client of ${nodeLetter(replicaOf(self))}` : nodeLetter(self)),
    },
  };
}

const formatRequest = (request: RegisterRequest): string =>
  request.kind === 'read' ? 'read' : `write ${request.value}`;
const formatResponse = (response: RegisterResponse): string =>
  response.kind === 'read' ? (response.value ?? 'nothing') : response.kind;
const isNewer = (a: RegisterCopy, b: RegisterCopy): boolean =>
  a.count > b.count || (a.count === b.count && a.writer > b.writer);

const summariseReplica = (
  { count, writer, value }: RegisterCopy,
  pending: PendingRequest | null | undefined,
  isInCharge: boolean,
): NodeSummary => ({
  isInCharge,
  facts: [
    { name: 'holds', column: 'value', value: value ?? 'nothing', isOnDisk: true },
    ...(count > 0
      ? [{ name: 'version', column: 'detail' as const, value: `${count} by ${nodeLetter(writer)}`, isOnDisk: true }]
      : []),
    ...(pending ? [{ name: 'asks A to', value: formatRequest(pending.request) }] : []),
  ],
});
