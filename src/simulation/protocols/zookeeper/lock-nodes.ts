/** What ZooKeeper stores about the lock: the nodes of the clients, the watches on them, and the sessions that are over. */
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';

export interface ZooKeeperDurable {
  /** The sequence number of the next lock node. */
  readonly next: number;
  readonly locks: readonly LockNode[];
  /** Clients whose session has ended. */
  readonly expired: readonly NodeId[];
  readonly watches: readonly Watch[];
}

/** A lock node disappears when the session of the client that created it ends. */
interface LockNode {
  readonly sequence: number;
  readonly owner: NodeId;
}

/** Tells the client `by` once, when the lock node with the sequence number `watched` is deleted. */
interface Watch {
  readonly watched: number;
  readonly by: NodeId;
}

/** What is left after a deletion, and the watches that it has fired. */
interface Deletion {
  readonly left: ZooKeeperDurable;
  readonly fired: readonly Watch[];
}

export const findLockNode = ({ locks }: ZooKeeperDurable, client: NodeId): LockNode | undefined =>
  locks.find(({ owner }) => owner === client);

export const addLockNode = (disk: ZooKeeperDurable, owner: NodeId): ZooKeeperDurable => ({
  ...disk,
  next: disk.next + 1,
  locks: [...disk.locks, { sequence: disk.next, owner }],
});

/** A client has one watch at a time, so this replaces any earlier one. */
export const setWatch = (disk: ZooKeeperDurable, watch: Watch): ZooKeeperDurable => ({
  ...disk,
  watches: [...disk.watches.filter(({ by }) => by !== watch.by), watch].sort((one, other) => one.by - other.by),
});

export function deleteLockNodes(disk: ZooKeeperDurable, isDeleted: (lock: LockNode) => boolean): Deletion {
  const gone = disk.locks.filter(isDeleted).map(({ sequence }) => sequence);
  return {
    left: {
      ...disk,
      locks: disk.locks.filter(({ sequence }) => !gone.includes(sequence)),
      watches: disk.watches.filter(({ watched }) => !gone.includes(watched)),
    },
    fired: disk.watches.filter(({ watched }) => gone.includes(watched)),
  };
}

export const expireSession = (disk: ZooKeeperDurable, client: NodeId): Deletion =>
  deleteLockNodes(
    {
      ...disk,
      expired: [...disk.expired, client].sort((one, other) => one - other),
      watches: disk.watches.filter(({ by }) => by !== client),
    },
    ({ owner }) => owner === client,
  );

/**
 * Which client has which lock node, and which one it watches. A real server holds watches only in memory, and its clients
 * set them again when they reconnect. The model keeps them through a crash instead, so they show only while it runs.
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
