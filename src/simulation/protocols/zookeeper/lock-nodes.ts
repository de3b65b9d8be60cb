/** ZooKeeper's state for the lock: the clients' lock nodes (znodes), the watches on them, and the expired sessions. */
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';

export interface ZooKeeperDurable {
  /** The sequence number of the next lock node. */
  readonly next: number;
  /** The lock nodes in sequence order. The first one's owner holds the lock. */
  readonly locks: readonly LockNode[];
  /** The clients whose sessions have expired, sorted. */
  readonly expired: readonly NodeId[];
  readonly watches: readonly Watch[];
}

/** An ephemeral node, which is deleted when its owner's session ends. */
interface LockNode {
  readonly sequence: number;
  readonly owner: NodeId;
}

/** A one-time request to notify the client `by` when the lock node with sequence number `watched` is deleted. */
interface Watch {
  readonly watched: number;
  readonly by: NodeId;
}

/** The state after a deletion, and the watches that the deletion fired. */
interface DeletionResult {
  readonly nextDurable: ZooKeeperDurable;
  readonly firedWatches: readonly Watch[];
}

export const findLockNode = ({ locks }: ZooKeeperDurable, client: NodeId): LockNode | undefined =>
  locks.find(({ owner }) => owner === client);

export const addLockNode = (durable: ZooKeeperDurable, owner: NodeId): ZooKeeperDurable => ({
  ...durable,
  next: durable.next + 1,
  locks: [...durable.locks, { sequence: durable.next, owner }],
});

/** A client only has one watch at a time, so this replaces its previous watch. */
export const setWatch = (durable: ZooKeeperDurable, watch: Watch): ZooKeeperDurable => ({
  ...durable,
  watches: [...durable.watches.filter(({ by }) => by !== watch.by), watch].sort((a, b) => a.by - b.by),
});

export function deleteLockNodes(durable: ZooKeeperDurable, shouldDelete: (lock: LockNode) => boolean): DeletionResult {
  const deletedSequences = durable.locks.filter(shouldDelete).map(({ sequence }) => sequence);
  return {
    nextDurable: {
      ...durable,
      locks: durable.locks.filter(({ sequence }) => !deletedSequences.includes(sequence)),
      watches: durable.watches.filter(({ watched }) => !deletedSequences.includes(watched)),
    },
    firedWatches: durable.watches.filter(({ watched }) => deletedSequences.includes(watched)),
  };
}

/** Ends the client's session, and deletes its watch and its lock node. */
export const expireSession = (durable: ZooKeeperDurable, client: NodeId): DeletionResult =>
  deleteLockNodes(
    {
      ...durable,
      expired: [...durable.expired, client].sort((a, b) => a - b),
      watches: durable.watches.filter(({ by }) => by !== client),
    },
    ({ owner }) => owner === client,
  );

/**
 * Shows each client's lock node, and the lock node that it's watching. A real server only keeps watches in memory, and
 * its clients set them again when they reconnect. The model persists watches instead, but hides them while the server
 * is down.
 */
export const summariseLockNodes = ({ locks, watches, expired }: ZooKeeperDurable, isRunning: boolean): NodeSummary => ({
  facts: [
    ...(isRunning ? watches : []).map(({ watched, by }) => ({
      name: `client ${by} watches`,
      value: `lock-${watched}`,
    })),
    ...(expired.length > 0 ? [{ name: 'expired clients', value: expired.join(', '), isOnDisk: true }] : []),
  ],
  row: {
    name: 'locks',
    cells: locks.map(({ sequence, owner }, index) => ({
      text: `Client ${owner}`,
      tag: `${sequence}`,
      ...(index === 0 && { mark: 'current' }),
    })),
    isOnDisk: true,
  },
});
