import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { etcdLeaseNode, etcdLease, type EtcdLease, type EtcdLeaseBrokenRule } from './protocol.ts';

/**
 * Returns the clients that still believe they hold the lock, although their key has been deleted. `holds` is the
 * revision of the lock that a client believes it holds, and `etcdLeaseNode` is the etcd server's ID.
 */
export const findStaleLockHolders = ({ nodes }: World<EtcdLease>): readonly NodeId[] =>
  nodes.flatMap(({ volatile }, node) =>
    volatile && volatile.holds !== null && volatile.holds !== nodes[etcdLeaseNode]?.durable.lock?.revision
      ? [node]
      : [],
  );

/**
 * Whether an old holder's result was written after a newer holder's. `results` has the lock revision of each write, in
 * order.
 */
export const isOverwrittenByOldOwner = ({ nodes }: World<EtcdLease>): boolean => {
  const resultRevisions = nodes[etcdLeaseNode]?.durable.results ?? [];
  return resultRevisions.some((revision, index) => revision < (resultRevisions[index - 1] ?? 0));
};

const resultsLandInOrder: Invariant<World<EtcdLease>> = {
  name: 'No result of an old owner lands after a newer one',
  violation: (world) =>
    isOverwrittenByOldOwner(world)
      ? `results landed under ${world.nodes[etcdLeaseNode]?.durable.results.join(', then ')}`
      : null,
};

const brokenRules: Record<EtcdLeaseBrokenRule, string> = {
  noRevisionCompare: 'The write does not compare the lock’s revision: an owner whose key has vanished still writes.',
};

export const etcdLeaseEntry: CatalogEntry<EtcdLease> = {
  id: 'etcd-lease',
  name: 'etcd: a lock with a lease',
  source: 'etcd documentation, API (Lease, Transaction); Kingsbury 2020, Jepsen: etcd 3.4.3',
  brokenRules,
  notes: (world, names) => {
    if (isOverwrittenByOldOwner(world)) return ['the old owner’s result landed after the new one’s'];
    const resultRevisions = world.nodes[etcdLeaseNode]?.durable.results ?? [];
    // A client whose result has already been written no longer relies on the lock.
    return findStaleLockHolders(world)
      .filter((node) => !resultRevisions.includes(world.nodes[node]?.volatile?.holds ?? 0))
      .map((node) => `${names[node]} relies on a lock that is gone`);
  },
  observations: {
    /** How many clients still believe they hold the lock, although their key has been deleted. */
    ownersOfNothing: (world) => findStaleLockHolders(world).length,
    believedHolders: ({ nodes }) => nodes.filter(({ volatile }) => volatile && volatile.holds !== null).length,
    /** Whether the lock's key exists in etcd. */
    keyExists: ({ nodes }) => nodes[etcdLeaseNode]?.durable.lock != null,
    resultsWritten: ({ nodes }) => nodes[etcdLeaseNode]?.durable.results.length ?? 0,
    /** Whether an old holder's result was written after a newer holder's. */
    oldResultAfterNew: isOverwrittenByOldOwner,
    /** How many clients have learned that etcd rejected their result because they no longer held the lock. */
    resultsRefused: ({ history }) =>
      history.filter((event) => event.kind === 'returned' && event.response === 'lost the lock').length,
  },
  timeUnit: 's',
  example: (broken) => ({
    config: {
      protocol: etcdLease({ broken: broken as EtcdLeaseBrokenRule | undefined }),
      size: 3,
      budget: noFaults,
      requests: [[], ['work'], ['work']],
      // The etcd server never fails.
      sheltered: [etcdLeaseNode],
      comparesHistory: false,
    },
    within: ({ network }) => network.length <= 2,
    bounds: ['at most two messages under way at once'],
    timed: {
      link: { latency: [1, 3], loss: 0.1, duplication: 0.1 },
      thinkTime: [0, 10],
      faults: [
        { at: 15, move: { kind: 'pause', node: 1 } },
        { at: 70, move: { kind: 'resume', node: 1 } },
      ],
    },
    invariants: [resultsLandInOrder],
    hasSettled: ({ waiting, requestsMade }) =>
      requestsMade[1] === 1 && requestsMade[2] === 1 && waiting.every((operation) => operation === null),
  }),
};
