import { formatCount } from '#base/plural.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { zooKeeperNode, type ZooKeeper, type ZooKeeperBrokenRule, zooKeeperLock } from './protocol.ts';

/** Clients that believe they hold the lock. */
export const findClientsWithLock = ({ nodes }: World<ZooKeeper>): readonly NodeId[] =>
  nodes.flatMap(({ volatile }, node) => (volatile?.holds ? [node] : []));

/**
 * The largest number of clients that a single deletion has woken, counting only those whose notice is still in flight.
 */
export const countClientsWokenTogether = ({ network }: World<ZooKeeper>): number => {
  const watched: readonly number[] = network.flatMap(({ message }) =>
    message.kind === 'gone' ? [message.sequence] : [],
  );
  return Math.max(0, ...watched.map((one) => watched.filter((other) => other === one).length));
};

const liveHolders = (world: World<ZooKeeper>): readonly NodeId[] =>
  findClientsWithLock(world).filter((node) => !world.nodes[zooKeeperNode]?.durable.expired.includes(node));

const liveHolderIsAlone: Invariant<World<ZooKeeper>> = {
  name: 'Of all live sessions, at most one holds the lock',
  violation: (world) => {
    const live = liveHolders(world);
    return live.length > 1 ? `clients ${live.join(' and ')} hold it` : null;
  },
};

const oneIsWoken: Invariant<World<ZooKeeper>> = {
  name: 'One deletion wakes one client',
  violation: (world) => (countClientsWokenTogether(world) > 1 ? `${countClientsWokenTogether(world)} are woken` : null),
};

const brokenRules: Record<ZooKeeperBrokenRule, string> = {
  everyoneWatchesTheLock: 'Each waiter watches the node that holds the lock, not the one before its own: the herd.',
};

export const zooKeeperEntry: CatalogEntry<ZooKeeper> = {
  id: 'zookeeper',
  name: 'ZooKeeper: the lock recipe',
  source: 'Hunt et al. 2010, ZooKeeper, §2.4; ZooKeeper documentation, Recipes (Locks)',
  brokenRules,
  /** `holder` is the client that holds the lock at the start, or 0 for none. */
  options: { holder: 0 },
  optionFields: { holder: { label: 'Client that starts with the lock (0 for none)', range: [0, 3] } },
  notes: (world) =>
    countClientsWokenTogether(world) > 0
      ? [`one deletion wakes ${formatCount(countClientsWokenTogether(world), 'client')}`]
      : [],
  observations: {
    /**
     * The largest number of clients woken by a single deletion, counting only those whose notice is still in flight.
     */
    wokenTogether: countClientsWokenTogether,
    /** How many clients believe they hold the lock. */
    believedHolders: (world) => findClientsWithLock(world).length,
    /** How many of these clients still have a live session. */
    liveHolders: (world) => liveHolders(world).length,
    /** The number of the client that holds the lock and has a live session, or 0 if there is none. */
    holder: (world) => liveHolders(world)[0] ?? 0,
    waiters: ({ nodes }) => nodes.filter(({ volatile }) => volatile?.asking?.kind === 'wait').length,
    /** How many watches are set and have not fired yet. */
    watchesSet: ({ nodes }) => nodes[zooKeeperNode]?.durable.watches.length ?? 0,
    sessionsOver: ({ nodes }) => nodes[zooKeeperNode]?.durable.expired.length ?? 0,
  },
  timeUnit: 's',
  example: (broken, _size, overrides) => ({
    config: {
      protocol: zooKeeperLock({
        ...(overrides as { holder?: NodeId } | undefined),
        broken: broken as ZooKeeperBrokenRule | undefined,
      }),
      size: 4,
      budget: { ...noFaults, fires: 1 },
      requests: [[], ['lock', 'unlock'], ['lock', 'unlock'], ['lock', 'unlock']],
      sheltered: [zooKeeperNode],
      comparesHistory: false,
    },
    // The clients are interchangeable, so it is enough to search runs in which they make their first requests in order.
    within: ({ network, requestsMade: [, one = 0, two = 0, three = 0] }) =>
      network.length <= 2 && (one > 0 || two === 0) && (two > 0 || three === 0),
    bounds: ['at most two messages under way at once', 'clients that first ask in order'],
    timed: {
      link: { latency: [1, 3], loss: 0.1, duplication: 0.1 },
      thinkTime: [0, 10],
      faults: [
        { at: 15, move: { kind: 'pause', node: 1 } },
        { at: 90, move: { kind: 'resume', node: 1 } },
      ],
    },
    invariants: [liveHolderIsAlone, oneIsWoken],
    hasSettled: ({ waiting, requestsMade }) =>
      waiting.every((operation) => operation === null) && requestsMade.slice(1).every((count) => count === 2),
  }),
};
