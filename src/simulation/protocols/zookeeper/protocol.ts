/**
 * ZooKeeper's lock recipe. Each client creates an ephemeral sequential node, which we call a lock node, and watches the
 * lock node just before its own. ZooKeeper is modelled as a single server, so reads are never stale. The model doesn't
 * include data in lock nodes, or reconnecting to another server.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';
import {
  findLockNode,
  summariseLockNodes,
  addLockNode,
  deleteLockNodes,
  expireSession,
  setWatch,
  type ZooKeeperDurable,
} from './lock-nodes.ts';
import { formatZooKeeperMessage, describeZooKeeperMessage, type ZooKeeperMessage } from './messages.ts';

export interface ZooKeeperOptions {
  readonly broken?: ZooKeeperBrokenRule | undefined;
  /** The client that holds the lock at the start. The default is 0, ZooKeeper's own ID, which means no client. */
  readonly holder?: NodeId;
}
export type ZooKeeperBrokenRule = 'everyoneWatchesTheLock';

/**
 * `ping` and `retry` are a client's timers. ZooKeeper has a session timer for each client, which expires its session.
 */
type ZooKeeperTimer = 'ping' | 'retry' | `session ${NodeId}`;
type ZooKeeperResponse = 'locked' | 'unlocked' | 'session expired';

/** A client's state. The server doesn't use these fields. */
export interface ZooKeeperVolatile {
  /** The `lock` or `unlock` operation in progress. */
  readonly operation: OperationId | null;
  /**
   * The request that the client retries until it gets a response. It also keeps retrying `wait` until its turn comes,
   * because watch notifications can be lost in this model.
   */
  readonly asking: ZooKeeperMessage | null;
  /** The sequence number of the client's lock node. */
  readonly sequence: number | null;
  /** Whether the client believes it holds the lock. Its session may have expired without it knowing. */
  readonly holds: boolean;
  /** Whether the client has been told that its session has expired. */
  readonly isExpired: boolean;
}
/**
 * A client only uses its disk if it holds the lock at the start. In that case, the disk contains its lock node until
 * the client makes its first request.
 */
export type ZooKeeper = Protocol<
  ZooKeeperDurable,
  ZooKeeperVolatile,
  ZooKeeperMessage,
  ZooKeeperTimer,
  'lock' | 'unlock',
  ZooKeeperResponse
>;
type Reaction = ReturnType<ZooKeeper['step']>;

export const zooKeeperNode: NodeId = 0;

const initialVolatile: ZooKeeperVolatile = {
  operation: null,
  asking: null,
  sequence: null,
  holds: false,
  isExpired: false,
};
const resetSessionTimer = (client: NodeId) => setTimer(`session ${client}`, 40);
/** Returns the ID of the client that a session timer belongs to. */
const parseSessionTimer = (timer: `session ${NodeId}`): NodeId => Number(timer.slice('session '.length));
/** Sends a request to ZooKeeper, and sets a timer to retry it if there's no response. */
const ask = (request: ZooKeeperMessage) => [send(zooKeeperNode, request), setTimer('retry', 15)];

/** Node 0 is ZooKeeper, and the other nodes are clients (Hunt et al. 2010, §2.4; ZooKeeper Recipes, Locks). */
export function zooKeeperLock({ broken, holder = zooKeeperNode }: ZooKeeperOptions = {}): ZooKeeper {
  const onRequest = (
    durable: ZooKeeperDurable,
    volatile: ZooKeeperVolatile,
    operation: OperationId,
    request: 'lock' | 'unlock',
  ): Reaction => {
    if (volatile.isExpired) return { durable, volatile, effects: [respond(operation, 'session expired')] };
    // Sequence numbers start at 1, so a client without a lock node asks to delete one that doesn't exist.
    const asking: ZooKeeperMessage =
      request === 'lock' ? { kind: 'create' } : { kind: 'delete', sequence: volatile.sequence ?? 0 };
    return {
      // Clear the initial holder's record of its lock node, so that it doesn't hold the lock again after a restart.
      durable: { ...durable, locks: [] },
      volatile: { ...volatile, operation, asking, holds: false },
      effects: ask(asking),
    };
  };

  const receiveAtZooKeeper = (
    durable: ZooKeeperDurable,
    volatile: ZooKeeperVolatile,
    from: NodeId,
    message: ZooKeeperMessage,
  ): Reaction => {
    if (durable.expired.includes(from)) return { durable, volatile, effects: [send(from, { kind: 'expired' })] };
    // Any message from a client keeps its session alive, even if it needs no reply.
    const replyWith = (nextDurable: ZooKeeperDurable, ...replies: readonly ZooKeeperMessage[]): Reaction => ({
      durable: nextDurable,
      volatile,
      effects: [resetSessionTimer(from), ...replies.map((reply) => send(from, reply))],
    });
    const ownLockNode = findLockNode(durable, from);
    switch (message.kind) {
      case 'create':
        return ownLockNode
          ? replyWith(durable, { kind: 'created', sequence: ownLockNode.sequence })
          : replyWith(addLockNode(durable, from), { kind: 'created', sequence: durable.next });
      case 'wait': {
        const { sequence } = message;
        // Ignore a delayed request about a lock node that the client no longer has.
        if (ownLockNode?.sequence !== sequence) return replyWith(durable);
        const predecessors = durable.locks.filter((lock) => lock.sequence < sequence);
        const watchedNode = broken === 'everyoneWatchesTheLock' ? predecessors[0] : predecessors.at(-1);
        return watchedNode
          ? replyWith(setWatch(durable, { watched: watchedNode.sequence, by: from }), {
              kind: 'isFirst',
              sequence,
              isFirst: false,
            })
          : replyWith(durable, { kind: 'isFirst', sequence, isFirst: true });
      }
      case 'delete': {
        const { sequence } = message;
        const { nextDurable, firedWatches } = deleteLockNodes(
          durable,
          (lock) => lock.owner === from && lock.sequence === sequence,
        );
        const { effects } = replyWith(nextDurable, { kind: 'deleted', sequence });
        return { durable: nextDurable, volatile, effects: [...effects, ...firedWatches.map(notifyWatcher)] };
      }
      default:
        return replyWith(durable);
    }
  };

  const receiveAtClient = (
    durable: ZooKeeperDurable,
    volatile: ZooKeeperVolatile,
    message: ZooKeeperMessage,
  ): Reaction => {
    const { operation, asking, sequence, isExpired } = volatile;
    const unchanged: Reaction = { durable, volatile, effects: [] };
    /** Stops retrying, updates the client's state, and responds to the operation in progress, if there is one. */
    const completeOperation = (changes: Partial<ZooKeeperVolatile>, response: ZooKeeperResponse): Reaction => ({
      durable,
      volatile: { ...volatile, asking: null, ...changes },
      effects: [clearTimer('retry'), ...(operation === null ? [] : [respond(operation, response)])],
    });
    switch (message.kind) {
      case 'expired':
        return isExpired ? unchanged : completeOperation({ ...initialVolatile, isExpired: true }, 'session expired');
      case 'created': {
        if (asking?.kind !== 'create') return unchanged;
        const waitRequest: ZooKeeperMessage = { kind: 'wait', sequence: message.sequence };
        return {
          durable,
          volatile: { ...volatile, sequence: message.sequence, asking: waitRequest },
          effects: ask(waitRequest),
        };
      }
      case 'isFirst':
        return asking?.kind === 'wait' && message.isFirst && message.sequence === sequence
          ? completeOperation({ operation: null, holds: true }, 'locked')
          : unchanged;
      case 'gone':
        // A deleted predecessor may not have been the lock's holder, so ask again.
        return asking?.kind === 'wait' ? { durable, volatile, effects: ask(asking) } : unchanged;
      case 'deleted':
        return asking?.kind === 'delete' && message.sequence === asking.sequence
          ? completeOperation(initialVolatile, 'unlocked')
          : unchanged;
      default:
        return unchanged;
    }
  };

  const onTimer = (durable: ZooKeeperDurable, volatile: ZooKeeperVolatile, timer: ZooKeeperTimer): Reaction => {
    const { asking, isExpired } = volatile;
    if (timer === 'ping') {
      const effects = isExpired ? [] : [send(zooKeeperNode, { kind: 'ping' }), setTimer('ping', 10)];
      return { durable, volatile, effects };
    }
    if (timer === 'retry') return { durable, volatile, effects: asking ? ask(asking) : [] };
    // ZooKeeper hasn't heard from the client for too long, so it expires the session and deletes the client's lock
    // node.
    const { nextDurable, firedWatches } = expireSession(durable, parseSessionTimer(timer));
    return { durable: nextDurable, volatile, effects: firedWatches.map(notifyWatcher) };
  };

  return {
    name: 'ZooKeeper',
    newDisk: (self, size) => {
      const hasInitialHolder = holder > 0 && holder < size;
      const locks =
        hasInitialHolder && (self === zooKeeperNode || self === holder) ? [{ sequence: 1, owner: holder }] : [];
      return { next: hasInitialHolder ? 2 : 1, locks, expired: [], watches: [] };
    },
    boot: ({ locks, expired }, { self, size }) => {
      if (self !== zooKeeperNode) {
        // Only the initial holder has a lock node on its disk.
        const volatile = locks[0] ? { ...initialVolatile, sequence: 1, holds: true } : initialVolatile;
        return { volatile, effects: [setTimer('ping', 10)] };
      }
      const clients = Array.from({ length: size - 1 }, (_, index) => index + 1);
      return {
        volatile: initialVolatile,
        effects: clients.filter((client) => !expired.includes(client)).map(resetSessionTimer),
      };
    },
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') return onRequest(durable, volatile, event.operation, event.request);
      if (event.kind === 'timer') return onTimer(durable, volatile, event.timer);
      return self === zooKeeperNode
        ? receiveAtZooKeeper(durable, volatile, event.from, event.message)
        : receiveAtClient(durable, volatile, event.message);
    },
    labels: {
      message: formatZooKeeperMessage,
      describeMessage: describeZooKeeperMessage,
      messageKind: createMessageKindLookup({
        wait: 'question',
        created: 'answer',
        isFirst: 'answer',
        deleted: 'answer',
        expired: 'refusal',
      }),
      timer: (timer) =>
        timer === 'ping' || timer === 'retry' ? `${timer} timer` : `timer for client ${parseSessionTimer(timer)}`,
      timerSentence: (timer, node) => {
        if (timer === 'ping') return `It is time for ${node}’s next ping`;
        return timer === 'retry'
          ? `${node} repeats its request`
          : `${node} ends the session of Client ${parseSessionTimer(timer)}`;
      },
      request: (request) => request,
      requestSentence: (request, node) => `${node} ${request === 'lock' ? 'asks for' : 'releases'} the lock`,
      response: (response) => response,
      role: ({ locks }, { holds, asking, isExpired }) => {
        if (isExpired) return 'session over';
        if (holds) return 'believes it holds';
        // ZooKeeper's own role is its list of lock nodes.
        if (locks.length > 0) return locks.map(({ sequence }) => `lock-${sequence}`).join(' ');
        return asking?.kind === 'wait' ? 'waits' : null;
      },
      summary: (durable, volatile, self) =>
        self === zooKeeperNode ? summariseLockNodes(durable, volatile !== null) : summariseClient(durable, volatile),
      node: (self) => (self === zooKeeperNode ? 'ZooKeeper' : `Client ${self}`),
    },
  };
}

/** Tells a client that the lock node it was watching has been deleted. */
const notifyWatcher = ({ watched, by }: ZooKeeperDurable['watches'][number]) =>
  send(by, { kind: 'gone', sequence: watched });

function summariseClient({ locks }: ZooKeeperDurable, volatile: ZooKeeperVolatile | null): NodeSummary {
  // While a client is down, only the initial holder's disk can still name a lock node.
  const sequence = volatile ? volatile.sequence : locks[0]?.sequence;
  return {
    isInCharge: volatile?.holds ?? false,
    facts: sequence == null ? [] : [{ name: 'created', value: `lock-${sequence}`, isOnDisk: locks.length > 0 }],
  };
}
