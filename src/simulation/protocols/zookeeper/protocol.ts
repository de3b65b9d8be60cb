/**
 * ZooKeeper's lock recipe. Each client creates an ephemeral sequential node, here called a lock node, and watches the
 * lock node just before its own. In the model, ZooKeeper is a single server, so no read is stale. The model leaves out
 * the data in lock nodes, and reconnecting to another server.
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
  /** The client that holds the lock at the start, if any. */
  readonly holder?: NodeId;
}
export type ZooKeeperBrokenRule = 'everyoneWatchesTheLock';

type ZooKeeperTimer = 'ping' | 'retry' | `session ${NodeId}`;
type ZooKeeperResponse = 'locked' | 'unlocked' | 'session expired';

export interface ZooKeeperVolatile {
  readonly operation: OperationId | null;
  /**
   * The request that the client repeats until it is answered. It also repeats it while it waits for its turn, because a
   * notice can be lost here.
   */
  readonly asking: ZooKeeperMessage | null;
  readonly sequence: number | null;
  readonly holds: boolean;
  /** Whether the client has been told that its session has ended. */
  readonly isExpired: boolean;
}
/**
 * A client uses its disk only if it holds the lock at the start. The disk then contains its lock node, until the client
 * makes its first request.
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

const idle: ZooKeeperVolatile = { operation: null, asking: null, sequence: null, holds: false, isExpired: false };
const sessionTimer = (client: NodeId) => setTimer(`session ${client}`, 40);
const clientOf = (timer: `session ${NodeId}`): NodeId => Number(timer.slice('session '.length));
/** Sends a request to ZooKeeper, and repeats it if no answer comes. */
const ask = (question: ZooKeeperMessage) => [send(zooKeeperNode, question), setTimer('retry', 15)];

/** Node 0 is ZooKeeper, and the others are clients (Hunt et al. 2010, §2.4; ZooKeeper Recipes, Locks). */
export function zooKeeperLock({ broken, holder = zooKeeperNode }: ZooKeeperOptions = {}): ZooKeeper {
  const onRequest = (
    durable: ZooKeeperDurable,
    volatile: ZooKeeperVolatile,
    operation: OperationId,
    wanted: 'lock' | 'unlock',
  ): Reaction => {
    if (volatile.isExpired) return { durable, volatile, effects: [respond(operation, 'session expired')] };
    const asking: ZooKeeperMessage =
      wanted === 'lock' ? { kind: 'create' } : { kind: 'delete', sequence: volatile.sequence ?? 0 };
    return {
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
    const answer = (after: ZooKeeperDurable, ...answers: readonly ZooKeeperMessage[]): Reaction => ({
      durable: after,
      volatile,
      effects: [sessionTimer(from), ...answers.map((reply) => send(from, reply))],
    });
    const own = findLockNode(durable, from);
    switch (message.kind) {
      case 'create':
        return own
          ? answer(durable, { kind: 'created', sequence: own.sequence })
          : answer(addLockNode(durable, from), { kind: 'created', sequence: durable.next });
      case 'wait': {
        const { sequence } = message;
        if (own?.sequence !== sequence) return answer(durable);
        const before = durable.locks.filter((lock) => lock.sequence < sequence);
        const watched = broken === 'everyoneWatchesTheLock' ? before[0] : before.at(-1);
        return watched
          ? answer(setWatch(durable, { watched: watched.sequence, by: from }), {
              kind: 'isFirst',
              sequence,
              isFirst: false,
            })
          : answer(durable, { kind: 'isFirst', sequence, isFirst: true });
      }
      case 'delete': {
        const { sequence } = message;
        const { left, fired } = deleteLockNodes(durable, (lock) => lock.owner === from && lock.sequence === sequence);
        const { effects } = answer(left, { kind: 'deleted', sequence });
        return { durable: left, volatile, effects: [...effects, ...fired.map(notice)] };
      }
      default:
        return answer(durable);
    }
  };

  const receiveAtClient = (
    durable: ZooKeeperDurable,
    volatile: ZooKeeperVolatile,
    message: ZooKeeperMessage,
  ): Reaction => {
    const { operation, asking, sequence, isExpired } = volatile;
    const unchanged: Reaction = { durable, volatile, effects: [] };
    const rest = (changes: Partial<ZooKeeperVolatile>, response: ZooKeeperResponse): Reaction => ({
      durable,
      volatile: { ...volatile, asking: null, ...changes },
      effects: [clearTimer('retry'), ...(operation === null ? [] : [respond(operation, response)])],
    });
    switch (message.kind) {
      case 'expired':
        return isExpired ? unchanged : rest({ ...idle, isExpired: true }, 'session expired');
      case 'created': {
        if (asking?.kind !== 'create') return unchanged;
        const wait: ZooKeeperMessage = { kind: 'wait', sequence: message.sequence };
        return {
          durable,
          volatile: { ...volatile, sequence: message.sequence, asking: wait },
          effects: ask(wait),
        };
      }
      case 'isFirst':
        return asking?.kind === 'wait' && message.isFirst && message.sequence === sequence
          ? rest({ operation: null, holds: true }, 'locked')
          : unchanged;
      case 'gone':
        return asking?.kind === 'wait' ? { durable, volatile, effects: ask(asking) } : unchanged;
      case 'deleted':
        return asking?.kind === 'delete' && message.sequence === asking.sequence ? rest(idle, 'unlocked') : unchanged;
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
    // ZooKeeper has not heard from the client for too long, so it ends the session, and deletes the client's lock node.
    const { left, fired } = expireSession(durable, clientOf(timer));
    return { durable: left, volatile, effects: fired.map(notice) };
  };

  return {
    name: 'ZooKeeper',
    newDisk: (self, size) => {
      const isHeld = holder > 0 && holder < size;
      const locks = isHeld && (self === zooKeeperNode || self === holder) ? [{ sequence: 1, owner: holder }] : [];
      return { next: isHeld ? 2 : 1, locks, expired: [], watches: [] };
    },
    boot: ({ locks, expired }, { self, size }) => {
      if (self !== zooKeeperNode) {
        const held = locks[0] ? { ...idle, sequence: 1, holds: true } : idle;
        return { volatile: held, effects: [setTimer('ping', 10)] };
      }
      const clients = Array.from({ length: size - 1 }, (_, index) => index + 1);
      return { volatile: idle, effects: clients.filter((client) => !expired.includes(client)).map(sessionTimer) };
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
        timer === 'ping' || timer === 'retry' ? `${timer} timer` : `timer for client ${clientOf(timer)}`,
      timerSentence: (timer, node) => {
        if (timer === 'ping') return `It is time for ${node}’s next ping`;
        return timer === 'retry'
          ? `${node} repeats its request`
          : `${node} ends the session of Client ${clientOf(timer)}`;
      },
      request: (request) => request,
      requestSentence: (request, node) => `${node} ${request === 'lock' ? 'asks for' : 'releases'} the lock`,
      response: (response) => response,
      role: ({ locks }, { holds, asking, isExpired }) => {
        if (isExpired) return 'session over';
        if (holds) return 'believes it holds';
        if (locks.length > 0) return locks.map(({ sequence }) => `lock-${sequence}`).join(' ');
        return asking?.kind === 'wait' ? 'waits' : null;
      },
      summary: (durable, volatile, self) =>
        self === zooKeeperNode ? summariseLockNodes(durable, volatile !== null) : summaryOfClient(durable, volatile),
      node: (self) => (self === zooKeeperNode ? 'ZooKeeper' : `Client ${self}`),
    },
  };
}

/** Tells a client that the lock node that it was watching is gone. */
const notice = ({ watched, by }: ZooKeeperDurable['watches'][number]) => send(by, { kind: 'gone', sequence: watched });

function summaryOfClient({ locks }: ZooKeeperDurable, volatile: ZooKeeperVolatile | null): NodeSummary {
  const sequence = volatile ? volatile.sequence : locks[0]?.sequence;
  return {
    isInCharge: volatile?.holds ?? false,
    facts: sequence == null ? [] : [{ name: 'created', value: `lock-${sequence}`, isOnDisk: locks.length > 0 }],
  };
}
