/**
 * A shop stores orders in its database, and tells a warehouse about them through a queue. The event about an order waits
 * in an outbox, which is a table of the same database, until the queue has stored it. The model leaves out several
 * publishers at work at once, and a queue that loses what it has stored.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { CellRow, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export type OutboxBrokenRule = 'publishesFromMemory' | 'publishesBeforeCommit' | 'packsEveryCopy';

/** `index` is the position of an event in the queue, from 0. */
type OutboxMessage =
  | { readonly kind: 'publish' | 'stored'; readonly order: string }
  | { readonly kind: 'deliver'; readonly place: number; readonly order: string }
  | { readonly kind: 'done'; readonly place: number };
type OutboxTimer = 'publish' | 'commit' | 'deliver';

/** What each kind of node has on its disk. An order and the event about it have the same name. */
export interface OutboxDurable {
  /** At the shop: all orders, and the events that are not known to be in the queue. */
  readonly orders: readonly string[];
  readonly outbox: readonly string[];
  /** At the queue: all events that it has ever stored, and how many of them the warehouse has confirmed. */
  readonly events: readonly string[];
  readonly confirmed: number;
  /** At the warehouse: what it has packed. */
  readonly packed: readonly string[];
}
/** What the shop only has in its memory. Both lists stay empty unless a rule is broken. */
export interface OutboxVolatile {
  readonly unpublished: readonly string[];
  readonly uncommitted: readonly { readonly operation: OperationId; readonly order: string }[];
}
export type Outbox = Protocol<OutboxDurable, OutboxVolatile, OutboxMessage, OutboxTimer, string, 'ordered'>;
type Reaction = ReturnType<Outbox['step']>;

export const shopNode: NodeId = 0;
export const queueNode: NodeId = 1;
export const warehouseNode: NodeId = 2;

const publishSoon = setTimer('publish', 1, 3);

/** Microservices call this a transactional outbox. Debezium’s documentation describes the same table. */
export function outbox(broken?: OutboxBrokenRule): Outbox {
  /** The order and its event get onto the disk in one transaction, so a crash cannot leave one without the other. */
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
    const effects = [respond(operation, 'ordered'), publishSoon];
    return broken === 'publishesFromMemory'
      ? {
          durable: { ...durable, orders },
          volatile: { ...volatile, unpublished: [...volatile.unpublished, order] },
          effects,
        }
      : { durable: { ...durable, orders, outbox: [...durable.outbox, order] }, volatile, effects };
  };

  const commit = (durable: OutboxDurable, volatile: OutboxVolatile): Reaction => ({
    durable: { ...durable, orders: [...durable.orders, ...volatile.uncommitted.map(({ order }) => order)] },
    volatile: { ...volatile, uncommitted: [] },
    effects: volatile.uncommitted.map(({ operation }) => respond(operation, 'ordered')),
  });

  /** Sends the oldest event, and sends it again if the queue does not confirm it. */
  const publish = (durable: OutboxDurable, volatile: OutboxVolatile): Reaction => {
    const [order] = [...durable.outbox, ...volatile.unpublished];
    const effects = order === undefined ? [] : [send(queueNode, { kind: 'publish', order }), setTimer('publish', 30)];
    return { durable, volatile, effects };
  };

  const forget = (durable: OutboxDurable, volatile: OutboxVolatile, stored: string): Reaction => {
    const isOther = (order: string): boolean => order !== stored;
    const after = { ...durable, outbox: durable.outbox.filter(isOther) };
    const unpublished = volatile.unpublished.filter(isOther);
    const isEmpty = after.outbox.length + unpublished.length === 0;
    const effects = [isEmpty ? clearTimer('publish') : publishSoon];
    return { durable: after, volatile: { ...volatile, unpublished }, effects };
  };

  /** Delivers the oldest event that the warehouse has not confirmed, and delivers it again if no answer comes. */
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
    const isKnown = durable.packed.includes(order) && broken !== 'packsEveryCopy';
    return {
      durable: isKnown ? durable : { ...durable, packed: [...durable.packed, order] },
      volatile,
      effects: [send(queueNode, { kind: 'done', place: index })],
    };
  };

  const receive = (durable: OutboxDurable, volatile: OutboxVolatile, message: OutboxMessage): Reaction => {
    switch (message.kind) {
      case 'publish': {
        const { order } = message;
        const isIdle = durable.confirmed === durable.events.length;
        const after = { ...durable, events: [...durable.events, order] };
        const next = isIdle ? deliver(after, volatile) : { durable: after, volatile, effects: [] };
        return { ...next, effects: [send(shopNode, { kind: 'stored', order }), ...next.effects] };
      }
      case 'stored':
        return forget(durable, volatile, message.order);
      case 'deliver':
        return pack(durable, volatile, message.place, message.order);
      case 'done':
        return message.place === durable.confirmed
          ? deliver({ ...durable, confirmed: durable.confirmed + 1 }, volatile)
          : { durable, volatile, effects: [] };
    }
  };

  return {
    name: 'Database and queue',
    newDisk: () => ({ orders: [], outbox: [], events: [], confirmed: 0, packed: [] }),
    boot: ({ outbox: waiting, events, confirmed }) => ({
      volatile: { unpublished: [], uncommitted: [] },
      effects: [
        ...(waiting.length > 0 ? [publishSoon] : []),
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

const nouns = { publish: 'event', stored: 'confirmation', deliver: 'event', done: 'confirmation' } as const;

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
        : `${nouns[message.kind]}${message.kind === 'deliver' ? ` ${message.place + 1}` : ''} “${message.order} ordered”`,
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
  summary: (durable, volatile, self) => summaries[self]?.(durable, volatile) ?? {},
  nodeNoun: (self) => ['the shop', 'the queue', 'the warehouse'][self],
  node: (self) => ['Shop', 'Queue', 'Warehouse'][self] ?? '',
};

const onDisk = (name: string, texts: readonly string[]): CellRow => ({
  name,
  cells: texts.map((text) => ({ text })),
  isOnDisk: true,
});

const summaries: readonly ((durable: OutboxDurable, volatile: OutboxVolatile | null) => NodeSummary)[] = [
  ({ orders, outbox: waiting }, volatile) => ({
    facts: [
      { name: 'in the outbox', value: `${waiting.length}`, isOnDisk: true },
      ...(volatile && volatile.unpublished.length > 0
        ? [{ name: 'only in memory', value: `${volatile.unpublished.length}` }]
        : []),
    ],
    row: onDisk('orders', orders),
  }),
  ({ events, confirmed }) => ({
    facts: [{ name: 'confirmed', value: `${confirmed}`, isOnDisk: true }],
    row: onDisk('events', events),
  }),
  ({ packed }) => ({ row: onDisk('packed', packed) }),
];
