/**
 * Two versions of a service share a database during a rollout. An order is stored as one document, and version 2 has
 * added a note to it, which version 1 does not know. To change an order, a version reads the whole document and writes
 * all of it back, unless somebody else has changed it since. The model leaves out changes of the database's own schema.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export type TwoVersionsBrokenRule = 'dropsUnknownFields' | 'overwritesNewerOrders';

export interface OrderDocument {
  readonly status: 'new' | 'packed';
  /** Only version 2 knows this field. */
  readonly note?: string;
}
/** Either marks the order as packed, or saves a note with it. */
export type TwoVersionsRequest = { readonly status: 'packed' } | { readonly note: string };

/** `revision` counts the changes of the order. A write names the revision that it is based on. */
type TwoVersionsMessage =
  | { readonly kind: 'read'; readonly operation: OperationId }
  | {
      readonly kind: 'order' | 'write';
      readonly operation: OperationId;
      readonly revision: number;
      readonly order: OrderDocument;
    }
  | { readonly kind: 'written' | 'refused'; readonly operation: OperationId };

export interface TwoVersionsDurable {
  readonly revision: number;
  readonly order: OrderDocument;
}
/** What a version is doing. */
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
const version1: NodeId = 1;

/** Whether the order has been changed as requested. */
export const isRequestApplied = (order: OrderDocument, request: TwoVersionsRequest): boolean =>
  'note' in request ? order.note === request.note : order.status === request.status;

/** Node 0 is the database, node 1 runs version 1, and node 2 runs version 2. */
export function twoVersions(broken?: TwoVersionsBrokenRule): TwoVersions {
  /** What a version makes of a document. Version 1 has no place for the note unless it keeps fields that it does not know. */
  const parse = (order: OrderDocument, self: NodeId): OrderDocument =>
    self === version1 && broken === 'dropsUnknownFields' ? { status: order.status } : order;

  const begin = (durable: TwoVersionsDurable, volatile: TwoVersionsVolatile): Reaction => ({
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

  const receiveAtVersion = (
    durable: TwoVersionsDurable,
    volatile: TwoVersionsVolatile,
    self: NodeId,
    message: TwoVersionsMessage,
  ): Reaction => {
    const { task } = volatile;
    if (task?.operation !== message.operation) return { durable, volatile, effects: [] };
    const { operation, request } = task;
    const done: Reaction = {
      durable,
      volatile: { task: null },
      effects: [clearTimer('retry'), respond(operation, 'saved')],
    };
    if (message.kind === 'written') return done;
    // Somebody else was faster, so the version starts from their order.
    if (message.kind === 'refused') return begin(durable, volatile);
    if (message.kind !== 'order') return { durable, volatile, effects: [] };
    // An earlier write may have succeeded although its answer was lost.
    if (isRequestApplied(message.order, request)) return done;
    const order = { ...parse(message.order, self), ...request };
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
        return begin(durable, { task: { operation: event.operation, request: event.request } });
      }
      if (event.kind === 'timer') return begin(durable, volatile);
      return self === databaseNode
        ? receiveAtDatabase(durable, volatile, event.from, event.message)
        : receiveAtVersion(durable, volatile, self, event.message);
    },
    labels,
  };
}

const orderText = ({ status, note }: OrderDocument): string => (note === undefined ? status : `${status}+${note}`);
const requestText = (request: TwoVersionsRequest): string => ('note' in request ? `add ${request.note}` : 'pack');

const labels: TwoVersions['labels'] = {
  message: (message) => {
    switch (message.kind) {
      case 'read':
        return 'Read';
      // The direction of the arrow says which of the two it is.
      case 'order':
      case 'write':
        return orderText(message.order);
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
          noun: `${message.kind === 'order' ? 'answer' : 'write'} “${orderText(message.order)}”, based on revision ${message.revision}`,
        };
      default:
        return { brief: message.kind, noun: `answer “${message.kind}” to request ${message.operation + 1}` };
    }
  },
  timer: (timer) => `${timer} timer`,
  timerSentence: (_, node) => `${node} tries again`,
  request: requestText,
  requestSentence: (request, node) =>
    'note' in request
      ? `A customer adds “${request.note}” through ${node}`
      : `The packer marks the order through ${node}`,
  response: (response) => response,
  role: () => null,
  change: ({ durable: before }, { durable: after }) =>
    after.revision === before.revision ? null : `stores ${orderText(after.order)}`,
  summary: (durable, volatile, self) => (self === databaseNode ? databaseSummary(durable) : versionSummary(volatile)),
  nodeNoun: (self) => (self === databaseNode ? 'the database' : undefined),
  node: (self) => (self === databaseNode ? 'Database' : `Version ${self}`),
};

const databaseSummary = ({ revision, order: { status, note } }: TwoVersionsDurable): NodeSummary => {
  const fact = (name: string, value: string): NodeFact => ({ name, value, isOnDisk: true });
  return { facts: [fact('status', status), fact('note', note ?? 'none'), fact('revision', `${revision}`)] };
};

const versionSummary = (version: TwoVersionsVolatile | null): NodeSummary =>
  version?.task ? { facts: [{ name: 'wants to', value: requestText(version.task.request) }] } : {};
