import { formatCount } from '#base/plural.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { zooKeeperNode, type ZooKeeper, type ZooKeeperBrokenRule, zooKeeperLock } from './protocol.ts';

/** Returns the clients that believe they hold the lock. */
export const findClientsWithLock = ({ nodes }: World<ZooKeeper>): readonly NodeId[] =>
  nodes.flatMap(({ volatile }, node) => (volatile?.holds ? [node] : []));

/** Returns the most clients woken by any single deletion, counting only notifications that are still in flight. */
export const countClientsWokenTogether = ({ network }: World<ZooKeeper>): number => {
  const deletedSequences: readonly number[] = network.flatMap(({ message }) =>
    message.kind === 'gone' ? [message.sequence] : [],
  );
  return Math.max(
    0,
    ...deletedSequences.map(
      (sequence) => deletedSequences.filter((otherSequence) => otherSequence === sequence).length,
    ),
  );
};

/** Returns the clients that believe they hold the lock, and whose sessions haven't expired. */
const findLiveHolders = (world: World<ZooKeeper>): readonly NodeId[] =>
  findClientsWithLock(world).filter((node) => !world.nodes[zooKeeperNode]?.durable.expired.includes(node));

const mutualExclusion: Invariant<World<ZooKeeper>> = {
  name: 'Of all live sessions, at most one holds the lock',
  violation: (world) => {
    const holders = findLiveHolders(world);
    return holders.length > 1 ? `clients ${holders.join(' and ')} hold it` : null;
  },
};

const noHerdEffect: Invariant<World<ZooKeeper>> = {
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
    /** The most clients woken by any single deletion, counting only notifications that are still in flight. */
    wokenTogether: countClientsWokenTogether,
    /** How many clients believe they hold the lock. */
    believedHolders: (world) => findClientsWithLock(world).length,
    /** How many clients believe they hold the lock and still have a live session. */
    liveHolders: (world) => findLiveHolders(world).length,
    /** The ID of the client that holds the lock and has a live session, or 0 if there isn't one. */
    holder: (world) => findLiveHolders(world)[0] ?? 0,
    waiters: ({ nodes }) => nodes.filter(({ volatile }) => volatile?.asking?.kind === 'wait').length,
    /** How many watches are set and haven't fired yet. */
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
    // Limit the messages in flight. Also, the clients are interchangeable, so it's enough to search the runs where they
    // make their first requests in order.
    within: ({ network, requestsMade: [, client1Requests = 0, client2Requests = 0, client3Requests = 0] }) =>
      network.length <= 2 &&
      (client1Requests > 0 || client2Requests === 0) &&
      (client2Requests > 0 || client3Requests === 0),
    bounds: ['at most two messages under way at once', 'clients that first ask in order'],
    timed: {
      link: { latency: [1, 3], loss: 0.1, duplication: 0.1 },
      thinkTime: [0, 10],
      faults: [
        { at: 15, move: { kind: 'pause', node: 1 } },
        { at: 90, move: { kind: 'resume', node: 1 } },
      ],
    },
    invariants: [mutualExclusion, noHerdEffect],
    hasSettled: ({ waiting, requestsMade }) =>
      waiting.every((operation) => operation === null) && requestsMade.slice(1).every((count) => count === 2),
  }),
};
