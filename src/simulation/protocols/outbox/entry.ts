import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { outbox, queueNode, shopNode, warehouseNode, type Outbox, type OutboxBrokenRule } from './protocol.ts';

const getStoredOrders = ({ nodes }: World<Outbox>): readonly string[] => nodes[shopNode]?.durable.orders ?? [];
const getQueuedEvents = ({ nodes }: World<Outbox>): readonly string[] => nodes[queueNode]?.durable.events ?? [];
const getPackedOrders = ({ nodes }: World<Outbox>): readonly string[] => nodes[warehouseNode]?.durable.packed ?? [];

/** Returns the stored orders whose event has been lost: it isn't in the queue, in flight or pending at the shop. */
const findForgottenOrders = (world: World<Outbox>): readonly string[] => {
  const { durable, volatile } = world.nodes[shopNode] ?? {};
  const inFlightOrders = world.network.flatMap(({ message }) => (message.kind === 'publish' ? [message.order] : []));
  const trackedOrders = new Set([
    ...getQueuedEvents(world),
    ...inFlightOrders,
    ...(durable?.outbox ?? []),
    ...(volatile?.unpublished ?? []),
    ...(volatile?.uncommitted ?? []).map(({ order }) => order),
  ]);
  return getStoredOrders(world).filter((order) => !trackedOrders.has(order));
};

/** Returns the queued events for orders that aren't in the database, and that the shop isn't about to commit. */
const findPhantomEvents = (world: World<Outbox>): readonly string[] => {
  const uncommittedOrders = world.nodes[shopNode]?.volatile?.uncommitted.map(({ order }) => order) ?? [];
  return getQueuedEvents(world).filter(
    (order) => !getStoredOrders(world).includes(order) && !uncommittedOrders.includes(order),
  );
};

const findOrdersPackedTwice = (world: World<Outbox>): readonly string[] =>
  getPackedOrders(world).filter((order, index, packedOrders) => packedOrders.indexOf(order) < index);

/** Builds an invariant that fails if `findBadOrders` returns any order. `problem` ends the violation message. */
const createOrderInvariant = (
  name: string,
  findBadOrders: (world: World<Outbox>) => readonly string[],
  problem: string,
): Invariant<World<Outbox>> => ({
  name,
  violation: (world) => {
    const [order] = findBadOrders(world);
    return order === undefined ? null : `the order of ${order} ${problem}`;
  },
});

const brokenRules: Record<OutboxBrokenRule, string> = {
  publishesFromMemory: 'The shop stores the order first, and has the event only in its memory.',
  publishesBeforeCommit: 'The shop publishes the event first, and stores the order afterwards.',
  packsEveryCopy: 'The warehouse does not check whether it already knows an event.',
};

export const outboxEntry: CatalogEntry<Outbox> = {
  id: 'outbox',
  name: 'Database and queue',
  source: 'Debezium documentation, Outbox Event Router',
  brokenRules,
  observations: {
    ordersStored: (world) => getStoredOrders(world).length,
    /** How many stored orders have lost their event. */
    ordersForgotten: (world) => findForgottenOrders(world).length,
    /** How many queued events have no order behind them. */
    eventsInvented: (world) => findPhantomEvents(world).length,
    /** How many parcels the warehouse has packed, including duplicates. */
    parcelsPacked: (world) => getPackedOrders(world).length,
  },
  example: (broken) => ({
    config: {
      protocol: outbox(broken as OutboxBrokenRule | undefined),
      size: 3,
      budget: { ...noFaults, crashes: 1, drops: 1, fires: 5 },
      requests: [['shoes'], [], []],
      comparesHistory: false,
    },
    timed: {
      link: { latency: [2, 10], loss: 0.1, duplication: 0.1 },
      faults: [
        { at: 12, move: { kind: 'crash', node: shopNode } },
        { at: 25, move: { kind: 'restart', node: shopNode } },
      ],
    },
    invariants: [
      createOrderInvariant(
        'Every order reaches the queue',
        findForgottenOrders,
        'is stored, and nobody will ever hear of it',
      ),
      createOrderInvariant(
        'Every event has its order',
        findPhantomEvents,
        'was published, but it is not in the database',
      ),
      createOrderInvariant('Each order is packed once', findOrdersPackedTwice, 'was packed twice'),
    ],
    hasSettled: (world) => getStoredOrders(world).length === 1 && getPackedOrders(world).length === 1,
  }),
};
