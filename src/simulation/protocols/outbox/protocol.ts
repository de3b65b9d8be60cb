/**
 * A shop stores orders in its database, and notifies a warehouse through a queue. Each order's event waits in an
 * outbox, which is a table in the same database, until the queue has stored it. The model leaves out concurrent
 * publishers, and a queue that loses stored events.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { CellRow, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export type OutboxBrokenRule = 'publishesFromMemory' | 'publishesBeforeCommit' | 'packsEveryCopy';

/**
 * The shop sends `publish` to the queue, which acknowledges it with `stored`. The queue sends `deliver` to the
 * warehouse, which acknowledges it with `done`. `place` is the event's zero-based index in the queue.
 */
type OutboxMessage =
  | { readonly kind: 'publish' | 'stored'; readonly order: string }
  | { readonly kind: 'deliver'; readonly place: number; readonly order: string }
  | { readonly kind: 'done'; readonly place: number };
/**
 * The shop's `publish` and the queue's `deliver` send or resend an event. `commit` is only set with
 * `publishesBeforeCommit`.
 */
type OutboxTimer = 'publish' | 'commit' | 'deliver';

/** The durable state of all three nodes. An order and its event are identified by the same string. */
export interface OutboxDurable {
  /** Shop only: every order. */
  readonly orders: readonly string[];
  /** Shop only: the events that the queue hasn't acknowledged yet. */
  readonly outbox: readonly string[];
  /** Queue only: every event that it has ever stored. */
  readonly events: readonly string[];
  /** Queue only: how many of those events the warehouse has acknowledged. */
  readonly confirmed: number;
  /** Warehouse only: the orders that it has packed. */
  readonly packed: readonly string[];
}
/** The shop's in-memory state. Both lists stay empty unless a rule is disabled. */
export interface OutboxVolatile {
  /** With `publishesFromMemory`: the events that the queue hasn't acknowledged yet. */
  readonly unpublished: readonly string[];
  /** With `publishesBeforeCommit`: the orders that have been published but not committed yet. */
  readonly uncommitted: readonly { readonly operation: OperationId; readonly order: string }[];
}
export type Outbox = Protocol<OutboxDurable, OutboxVolatile, OutboxMessage, OutboxTimer, string, 'ordered'>;
type Reaction = ReturnType<Outbox['step']>;

export const shopNode: NodeId = 0;
export const queueNode: NodeId = 1;
export const warehouseNode: NodeId = 2;

const publishTimer = setTimer('publish', 1, 3);

/**
 * In microservices, this pattern is called a transactional outbox. Debezium’s documentation describes the same table.
 */
export function outbox(broken?: OutboxBrokenRule): Outbox {
  /**
   * Unless a rule is disabled, the order and its event are persisted in one transaction, so a crash can't leave one
   * without the other.
   */
  const takeOrder = (
    durable: OutboxDurable,
    volatile: OutboxVolatile,
    operation: OperationId,
    order: string,
  ): Reaction => {
    if (broken === 'publishesBeforeCommit') {
      const uncommitted = [...volatile.uncommitted, { operation, order }];
      const effects = [send(queueNode, { kind: 'publish', order }), setTimer('commit', 1, 3)];
      return { durable, volatile: { ...volatile, uncommitted }, effects };
    }
    const orders = [...durable.orders, order];
    const effects = [respond(operation, 'ordered'), publishTimer];
    return broken === 'publishesFromMemory'
      ? {
          durable: { ...durable, orders },
          volatile: { ...volatile, unpublished: [...volatile.unpublished, order] },
          effects,
        }
      : { durable: { ...durable, orders, outbox: [...durable.outbox, order] }, volatile, effects };
  };

  /** With `publishesBeforeCommit`: stores the orders whose events have already been published. */
  const commit = (durable: OutboxDurable, volatile: OutboxVolatile): Reaction => ({
    durable: { ...durable, orders: [...durable.orders, ...volatile.uncommitted.map(({ order }) => order)] },
    volatile: { ...volatile, uncommitted: [] },
    effects: volatile.uncommitted.map(({ operation }) => respond(operation, 'ordered')),
  });

  /** Publishes the oldest pending event, and sets a timer to resend it if the queue doesn't acknowledge it. */
  const publish = (durable: OutboxDurable, volatile: OutboxVolatile): Reaction => {
    const [order] = [...durable.outbox, ...volatile.unpublished];
    const effects = order === undefined ? [] : [send(queueNode, { kind: 'publish', order }), setTimer('publish', 30)];
    return { durable, volatile, effects };
  };

  /** Forgets an event that the queue has acknowledged, and schedules publishing the next one, if any. */
  const removePendingEvent = (durable: OutboxDurable, volatile: OutboxVolatile, storedOrder: string): Reaction => {
    const isStillPending = (order: string): boolean => order !== storedOrder;
    const nextDurable = { ...durable, outbox: durable.outbox.filter(isStillPending) };
    const unpublished = volatile.unpublished.filter(isStillPending);
    const isNothingPending = nextDurable.outbox.length + unpublished.length === 0;
    const effects = [isNothingPending ? clearTimer('publish') : publishTimer];
    return { durable: nextDurable, volatile: { ...volatile, unpublished }, effects };
  };

  /** Delivers the oldest event that the warehouse hasn't acknowledged, and sets a timer to redeliver it. */
  const deliver = (durable: OutboxDurable, volatile: OutboxVolatile): Reaction => {
    const { events, confirmed: index } = durable;
    const order = events[index];
    const effects =
      order === undefined
        ? [clearTimer('deliver')]
        : [send(warehouseNode, { kind: 'deliver', place: index, order }), setTimer('deliver', 30)];
    return { durable, volatile, effects };
  };

  const pack = (durable: OutboxDurable, volatile: OutboxVolatile, index: number, order: string): Reaction => {
    const isKnownDuplicate = durable.packed.includes(order) && broken !== 'packsEveryCopy';
    return {
      durable: isKnownDuplicate ? durable : { ...durable, packed: [...durable.packed, order] },
      volatile,
      effects: [send(queueNode, { kind: 'done', place: index })],
    };
  };

  const receive = (durable: OutboxDurable, volatile: OutboxVolatile, message: OutboxMessage): Reaction => {
    switch (message.kind) {
      case 'publish': {
        const { order } = message;
        // If an earlier event is still unacknowledged, this one waits for its turn.
        const isIdle = durable.confirmed === durable.events.length;
        const nextDurable = { ...durable, events: [...durable.events, order] };
        const reaction = isIdle ? deliver(nextDurable, volatile) : { durable: nextDurable, volatile, effects: [] };
        return { ...reaction, effects: [send(shopNode, { kind: 'stored', order }), ...reaction.effects] };
      }
      case 'stored':
        return removePendingEvent(durable, volatile, message.order);
      case 'deliver':
        return pack(durable, volatile, message.place, message.order);
      case 'done':
        // Ignore a duplicate acknowledgement of an earlier event.
        return message.place === durable.confirmed
          ? deliver({ ...durable, confirmed: durable.confirmed + 1 }, volatile)
          : { durable, volatile, effects: [] };
    }
  };

  return {
    name: 'Database and queue',
    newDisk: () => ({ orders: [], outbox: [], events: [], confirmed: 0, packed: [] }),
    boot: ({ outbox: pendingEvents, events, confirmed }) => ({
      volatile: { unpublished: [], uncommitted: [] },
      effects: [
        ...(pendingEvents.length > 0 ? [publishTimer] : []),
        ...(confirmed < events.length ? [setTimer('deliver', 1, 3)] : []),
      ],
    }),
    step: (durable, volatile, event) => {
      if (event.kind === 'request') return takeOrder(durable, volatile, event.operation, event.request);
      if (event.kind === 'message') return receive(durable, volatile, event.message);
      return { publish, commit, deliver }[event.timer](durable, volatile);
    },
    labels,
  };
}

const messageNouns = { publish: 'event', stored: 'confirmation', deliver: 'event', done: 'confirmation' } as const;

const labels: Outbox['labels'] = {
  message: (message) => {
    if (message.kind === 'done') return `Done(${message.place + 1})`;
    return message.kind === 'stored' ? `Stored(${message.order})` : `Ordered(${message.order})`;
  },
  describeMessage: (message) => ({
    brief: message.kind === 'done' || message.kind === 'stored' ? message.kind : message.order,
    noun:
      message.kind === 'done'
        ? `confirmation of event ${message.place + 1}`
        : `${messageNouns[message.kind]}${message.kind === 'deliver' ? ` ${message.place + 1}` : ''} “${message.order} ordered”`,
  }),
  timer: (timer) => `timer to ${timer}`,
  timerSentence: (timer, node) =>
    `${node} ${{ publish: 'publishes an event', commit: 'commits the order', deliver: 'delivers an event' }[timer]}`,
  request: (order) => `order ${order}`,
  requestSentence: (order) => `A customer orders ${order}`,
  response: (response) => response,
  role: () => null,
  change: ({ durable: before }, { durable: after }) => {
    if (after.orders.length > before.orders.length) {
      return after.outbox.length > before.outbox.length ? 'stores order and event' : 'stores the order';
    }
    return after.packed.length > before.packed.length ? `packs ${after.packed.at(-1)}` : null;
  },
  summary: (durable, volatile, self) => summarisersByNode[self]?.(durable, volatile) ?? {},
  nodeNoun: (self) => ['the shop', 'the queue', 'the warehouse'][self],
  node: (self) => ['Shop', 'Queue', 'Warehouse'][self] ?? '',
};

const toDurableRow = (name: string, texts: readonly string[]): CellRow => ({
  name,
  cells: texts.map((text) => ({ text })),
  isOnDisk: true,
});

/** Indexed by node ID: the shop, the queue and the warehouse. */
const summarisersByNode: readonly ((durable: OutboxDurable, volatile: OutboxVolatile | null) => NodeSummary)[] = [
  ({ orders, outbox: pendingEvents }, volatile) => ({
    facts: [
      { name: 'in the outbox', value: `${pendingEvents.length}`, isOnDisk: true },
      ...(volatile && volatile.unpublished.length > 0
        ? [{ name: 'only in memory', value: `${volatile.unpublished.length}` }]
        : []),
    ],
    row: toDurableRow('orders', orders),
  }),
  ({ events, confirmed }) => ({
    facts: [{ name: 'confirmed', value: `${confirmed}`, isOnDisk: true }],
    row: toDurableRow('events', events),
  }),
  ({ packed }) => ({ row: toDurableRow('packed', packed) }),
];
