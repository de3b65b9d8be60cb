/**
 * Two versions of a service share a database during a rollout. An order is stored as a single document, and version 2
 * adds a `note` field that version 1 doesn't know about. To change an order, a service reads the whole document and
 * writes it all back, on condition that it hasn't changed in the meantime. The model doesn't include changes to the
 * database's own schema.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export type TwoVersionsBrokenRule = 'dropsUnknownFields' | 'overwritesNewerOrders';

export interface OrderDocument {
  readonly status: 'new' | 'packed';
  /** Only version 2 knows about this field. */
  readonly note?: string;
}
/** Either marks the order as packed, or adds a note to it. */
export type TwoVersionsRequest = { readonly status: 'packed' } | { readonly note: string };

/**
 * The database responds to `read` with `order`, and to `write` with `written` or `refused`. `revision` increases with
 * every accepted write, and a `write` includes the revision that it's based on.
 */
type TwoVersionsMessage =
  | { readonly kind: 'read'; readonly operation: OperationId }
  | {
      readonly kind: 'order' | 'write';
      readonly operation: OperationId;
      readonly revision: number;
      readonly order: OrderDocument;
    }
  | { readonly kind: 'written' | 'refused'; readonly operation: OperationId };

/** The database's state. The services don't use their disks. */
export interface TwoVersionsDurable {
  readonly revision: number;
  readonly order: OrderDocument;
}
/** A service's state. `task` is the request that it's working on. */
export interface TwoVersionsVolatile {
  readonly task: { readonly operation: OperationId; readonly request: TwoVersionsRequest } | null;
}
export type TwoVersions = Protocol<
  TwoVersionsDurable,
  TwoVersionsVolatile,
  TwoVersionsMessage,
  'retry',
  TwoVersionsRequest,
  'saved'
>;
type Reaction = ReturnType<TwoVersions['step']>;

export const databaseNode: NodeId = 0;
const version1Node: NodeId = 1;

/** Whether the order has been changed as requested. */
export const isRequestApplied = (order: OrderDocument, request: TwoVersionsRequest): boolean =>
  'note' in request ? order.note === request.note : order.status === request.status;

/** Node 0 is the database, node 1 runs version 1, and node 2 runs version 2. */
export function twoVersions(broken?: TwoVersionsBrokenRule): TwoVersions {
  /** Returns the document as this service sees it. Version 1 loses the note unless it preserves unknown fields. */
  const parseOrder = (order: OrderDocument, self: NodeId): OrderDocument =>
    self === version1Node && broken === 'dropsUnknownFields' ? { status: order.status } : order;

  /** Starts or restarts the read-modify-write cycle for the current task, by reading the order. */
  const startAttempt = (durable: TwoVersionsDurable, volatile: TwoVersionsVolatile): Reaction => ({
    durable,
    volatile,
    effects: volatile.task
      ? [send(databaseNode, { kind: 'read', operation: volatile.task.operation }), setTimer('retry', 30, 40)]
      : [],
  });

  const receiveAtDatabase = (
    durable: TwoVersionsDurable,
    volatile: TwoVersionsVolatile,
    from: NodeId,
    message: TwoVersionsMessage,
  ): Reaction => {
    const { operation } = message;
    if (message.kind === 'read') {
      return { durable, volatile, effects: [send(from, { kind: 'order', operation, ...durable })] };
    }
    if (message.kind !== 'write') return { durable, volatile, effects: [] };
    const { revision, order } = message;
    return revision === durable.revision || broken === 'overwritesNewerOrders'
      ? {
          durable: { revision: durable.revision + 1, order },
          volatile,
          effects: [send(from, { kind: 'written', operation })],
        }
      : { durable, volatile, effects: [send(from, { kind: 'refused', operation })] };
  };

  const receiveAtService = (
    durable: TwoVersionsDurable,
    volatile: TwoVersionsVolatile,
    self: NodeId,
    message: TwoVersionsMessage,
  ): Reaction => {
    const { task } = volatile;
    if (task?.operation !== message.operation) return { durable, volatile, effects: [] };
    const { operation, request } = task;
    const success: Reaction = {
      durable,
      volatile: { task: null },
      effects: [clearTimer('retry'), respond(operation, 'saved')],
    };
    if (message.kind === 'written') return success;
    // Another write got there first, so read the new order and try again.
    if (message.kind === 'refused') return startAttempt(durable, volatile);
    if (message.kind !== 'order') return { durable, volatile, effects: [] };
    // An earlier attempt may have succeeded even though its response was lost.
    if (isRequestApplied(message.order, request)) return success;
    const order = { ...parseOrder(message.order, self), ...request };
    return {
      durable,
      volatile,
      effects: [send(databaseNode, { kind: 'write', operation, revision: message.revision, order })],
    };
  };

  return {
    name: 'Two versions at once',
    newDisk: () => ({ revision: 1, order: { status: 'new' } }),
    boot: () => ({ volatile: { task: null }, effects: [] }),
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') {
        return startAttempt(durable, { task: { operation: event.operation, request: event.request } });
      }
      if (event.kind === 'timer') return startAttempt(durable, volatile);
      return self === databaseNode
        ? receiveAtDatabase(durable, volatile, event.from, event.message)
        : receiveAtService(durable, volatile, self, event.message);
    },
    labels,
  };
}

const formatOrder = ({ status, note }: OrderDocument): string => (note === undefined ? status : `${status}+${note}`);
const formatRequest = (request: TwoVersionsRequest): string => ('note' in request ? `add ${request.note}` : 'pack');

const labels: TwoVersions['labels'] = {
  message: (message) => {
    switch (message.kind) {
      case 'read':
        return 'Read';
      // These two can share a label, because the arrow's direction tells them apart.
      case 'order':
      case 'write':
        return formatOrder(message.order);
      case 'written':
        return 'Written';
      case 'refused':
        return 'Refused';
    }
  },
  describeMessage: (message) => {
    switch (message.kind) {
      case 'read':
        return { brief: 'order?', noun: `question for the order (request ${message.operation + 1})` };
      case 'order':
      case 'write':
        return {
          brief: message.kind === 'order' ? 'the order' : 'write',
          noun: `${message.kind === 'order' ? 'answer' : 'write'} “${formatOrder(message.order)}”, based on revision ${message.revision}`,
        };
      default:
        return { brief: message.kind, noun: `answer “${message.kind}” to request ${message.operation + 1}` };
    }
  },
  timer: (timer) => `${timer} timer`,
  timerSentence: (_, node) => `${node} tries again`,
  request: formatRequest,
  requestSentence: (request, node) =>
    'note' in request
      ? `A customer adds “${request.note}” through ${node}`
      : `The packer marks the order through ${node}`,
  response: (response) => response,
  role: () => null,
  change: ({ durable: before }, { durable: after }) =>
    after.revision === before.revision ? null : `stores ${formatOrder(after.order)}`,
  summary: (durable, volatile, self) =>
    self === databaseNode ? summariseDatabase(durable) : summariseService(volatile),
  nodeNoun: (self) => (self === databaseNode ? 'the database' : undefined),
  node: (self) => (self === databaseNode ? 'Database' : `Version ${self}`),
};

const summariseDatabase = ({ revision, order: { status, note } }: TwoVersionsDurable): NodeSummary => {
  const createFact = (name: string, value: string): NodeFact => ({ name, value, isOnDisk: true });
  return {
    facts: [createFact('status', status), createFact('note', note ?? 'none'), createFact('revision', `${revision}`)],
  };
};

const summariseService = (volatile: TwoVersionsVolatile | null): NodeSummary =>
  volatile?.task ? { facts: [{ name: 'wants to', value: formatRequest(volatile.task.request) }] } : {};
