import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { outbox, queueNode, shopNode, warehouseNode, type Outbox, type OutboxBrokenRule } from './protocol.ts';

const ordersOf = ({ nodes }: World<Outbox>): readonly string[] => nodes[shopNode]?.durable.orders ?? [];
const eventsOf = ({ nodes }: World<Outbox>): readonly string[] => nodes[queueNode]?.durable.events ?? [];
const packedIn = ({ nodes }: World<Outbox>): readonly string[] => nodes[warehouseNode]?.durable.packed ?? [];

/** Orders whose events are neither in the queue, nor on their way there, nor known to the shop any more. */
const forgottenOrders = (world: World<Outbox>): readonly string[] => {
  const { durable, volatile } = world.nodes[shopNode] ?? {};
  const underWay = world.network.flatMap(({ message }) => (message.kind === 'publish' ? [message.order] : []));
  const known = new Set([
    ...eventsOf(world),
    ...underWay,
    ...(durable?.outbox ?? []),
    ...(volatile?.unpublished ?? []),
    ...(volatile?.uncommitted ?? []).map(({ order }) => order),
  ]);
  return ordersOf(world).filter((order) => !known.has(order));
};

/** Events in the queue about orders that are not in the database, and that the shop is not about to store. */
const inventedEvents = (world: World<Outbox>): readonly string[] => {
  const committing = world.nodes[shopNode]?.volatile?.uncommitted.map(({ order }) => order) ?? [];
  return eventsOf(world).filter((order) => !ordersOf(world).includes(order) && !committing.includes(order));
};

const packedTwice = (world: World<Outbox>): readonly string[] =>
  packedIn(world).filter((order, index, packed) => packed.indexOf(order) < index);

const forbids = (
  name: string,
  found: (world: World<Outbox>) => readonly string[],
  words: string,
): Invariant<World<Outbox>> => ({
  name,
  violation: (world) => {
    const [order] = found(world);
    return order === undefined ? null : `the order of ${order} ${words}`;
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
    ordersStored: (world) => ordersOf(world).length,
    ordersForgotten: (world) => forgottenOrders(world).length,
    eventsInvented: (world) => inventedEvents(world).length,
    /** How many parcels the warehouse has packed, including those that it has packed twice. */
    parcelsPacked: (world) => packedIn(world).length,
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
      forbids('Every order reaches the queue', forgottenOrders, 'is stored, and nobody will ever hear of it'),
      forbids('Every event has its order', inventedEvents, 'was published, but it is not in the database'),
      forbids('Each order is packed once', packedTwice, 'was packed twice'),
    ],
    hasSettled: (world) => ordersOf(world).length === 1 && packedIn(world).length === 1,
  }),
};
