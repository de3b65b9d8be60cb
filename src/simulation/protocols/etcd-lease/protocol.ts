/**
 * A lock in etcd: a key that exists for as long as its owner keeps the lease alive, and a transaction that writes the
 * result of the work. The lease alone doesn't guarantee mutual exclusion. But if the result is written to etcd too, the
 * transaction can compare the lock's revision, which does guarantee it.
 *
 * The model leaves out etcd's individual members, and keep-alives for multiple leases. Clients retry instead of
 * queueing for the lock.
 */
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface EtcdLeaseOptions {
  readonly broken?: EtcdLeaseBrokenRule | undefined;
}
export type EtcdLeaseBrokenRule = 'noRevisionCompare';

interface Lock {
  readonly owner: NodeId;
  /** The revision at which the key was created, which proves that its owner holds the lock. */
  readonly revision: number;
}
type EtcdLeaseMessage =
  /** A transaction: if the key doesn't exist, create it and attach it to a lease. */
  | { readonly kind: 'lock' }
  | { readonly kind: 'locked'; readonly revision: number }
  | { readonly kind: 'keep-alive'; readonly revision: number }
  /** A transaction: if the key was created at `revision`, write the result and free the lock. `wrote` is the reply. */
  | { readonly kind: 'write'; readonly revision: number }
  | { readonly kind: 'wrote'; readonly revision: number; readonly succeeded: boolean };
/** `ttl` is etcd's timer for the lease. The others are a client's, and `work` fires when it has finished its work. */
type EtcdLeaseTimer = 'ttl' | 'keepAlive' | 'retry' | 'work';

/** Only etcd uses its disk. */
export interface EtcdLeaseDurable {
  /** The store's revision, which increases with every change. */
  readonly revision: number;
  readonly lock: Lock | null;
  /** The lock revision under which each result was written, in write order. A duplicate write counts once. */
  readonly results: readonly number[];
}
export interface EtcdLeaseVolatile {
  /** Client only: the ID of the pending operation. */
  readonly operation: number | null;
  /** Client only: the revision of the lock that it believes it holds, or `null` if there isn't one. */
  readonly holds: number | null;
}
export type EtcdLease = Protocol<
  EtcdLeaseDurable,
  EtcdLeaseVolatile,
  EtcdLeaseMessage,
  EtcdLeaseTimer,
  'work',
  'done' | 'lost the lock'
>;
type Reaction = ReturnType<EtcdLease['step']>;

export const etcdLeaseNode: NodeId = 0;

const idleState: EtcdLeaseVolatile = { operation: null, holds: null };
/** Starts or restarts the lease's time to live (TTL), which is 30 seconds. */
const ttlTimer = setTimer('ttl', 30);
/** Sends a request to etcd, and sets a timer to retry it if there's no response. */
const ask = (request: EtcdLeaseMessage) => [send(etcdLeaseNode, request), setTimer('retry', 15)];

/**
 * Node 0 is etcd, and each of the other nodes acquires the lock once. Sources: etcd API (Lease, Txn), and Kingsbury
 * 2020 on the locks in etcd 3.4.3.
 */
export function etcdLease({ broken }: EtcdLeaseOptions = {}): EtcdLease {
  const receiveAtEtcd = (
    durable: EtcdLeaseDurable,
    volatile: EtcdLeaseVolatile,
    from: NodeId,
    message: EtcdLeaseMessage,
  ): Reaction => {
    const { revision, lock, results } = durable;
    const unchanged: Reaction = { durable, volatile, effects: [] };
    switch (message.kind) {
      case 'lock': {
        // If the lock is taken, repeat the grant for its owner. Any other client gets no reply, and retries.
        if (lock) {
          const isOwner = lock.owner === from;
          return isOwner
            ? { ...unchanged, effects: [send(from, { kind: 'locked', revision: lock.revision })] }
            : unchanged;
        }
        const lockedState = { revision: revision + 1, lock: { owner: from, revision: revision + 1 }, results };
        return {
          durable: lockedState,
          volatile,
          effects: [send(from, { kind: 'locked', revision: lockedState.revision }), ttlTimer],
        };
      }
      case 'keep-alive':
        return lock?.revision === message.revision ? { ...unchanged, effects: [ttlTimer] } : unchanged;
      case 'write': {
        const isOwner = lock?.revision === message.revision;
        const isDuplicate = results.includes(message.revision);
        const succeeded = isOwner || isDuplicate || broken === 'noRevisionCompare';
        const reply = send(from, { kind: 'wrote', revision: message.revision, succeeded });
        if (!succeeded || isDuplicate) return { ...unchanged, effects: [reply] };
        // The client has finished its work, so one transaction writes the result and frees the lock.
        return {
          durable: { revision: revision + 1, lock: isOwner ? null : lock, results: [...results, message.revision] },
          volatile,
          effects: isOwner ? [reply, clearTimer('ttl')] : [reply],
        };
      }
      default:
        return unchanged;
    }
  };

  const receiveAtClient = (
    durable: EtcdLeaseDurable,
    volatile: EtcdLeaseVolatile,
    message: EtcdLeaseMessage,
  ): Reaction => {
    const { operation, holds } = volatile;
    if (operation !== null && message.kind === 'locked' && holds === null) {
      return {
        durable,
        volatile: { operation, holds: message.revision },
        effects: [setTimer('keepAlive', 10), setTimer('work', 20), clearTimer('retry')],
      };
    }
    if (operation !== null && message.kind === 'wrote' && message.revision === holds) {
      return {
        durable,
        volatile: idleState,
        effects: [
          respond(operation, message.succeeded ? 'done' : 'lost the lock'),
          clearTimer('keepAlive'),
          clearTimer('retry'),
        ],
      };
    }
    return { durable, volatile, effects: [] };
  };

  const onTimer = (durable: EtcdLeaseDurable, volatile: EtcdLeaseVolatile, timer: EtcdLeaseTimer): Reaction => {
    const { operation, holds } = volatile;
    // The lease has expired. etcd can't ask the owner whether it's still working, so it deletes the key.
    if (timer === 'ttl') {
      return { durable: { ...durable, revision: durable.revision + 1, lock: null }, volatile, effects: [] };
    }
    if (operation === null) return { durable, volatile, effects: [] };
    if (holds === null) return { durable, volatile, effects: ask({ kind: 'lock' }) };
    // The client believes it holds the lock. `work` sends its result, and `retry` sends the result again.
    const effects =
      timer === 'keepAlive'
        ? [send(etcdLeaseNode, { kind: 'keep-alive', revision: holds }), setTimer('keepAlive', 10)]
        : ask({ kind: 'write', revision: holds });
    return { durable, volatile, effects };
  };

  return {
    name: 'etcd lease',
    newDisk: () => ({ revision: 1, lock: null, results: [] }),
    boot: ({ lock }) => ({ volatile: idleState, effects: lock ? [ttlTimer] : [] }),
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') {
        return { durable, volatile: { operation: event.operation, holds: null }, effects: ask({ kind: 'lock' }) };
      }
      if (event.kind === 'timer') return onTimer(durable, volatile, event.timer);
      return self === etcdLeaseNode
        ? receiveAtEtcd(durable, volatile, event.from, event.message)
        : receiveAtClient(durable, volatile, event.message);
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'lock':
            return 'lock, if free';
          case 'locked':
            return `locked at ${message.revision}`;
          case 'keep-alive':
            return 'keep my lease';
          case 'write':
            return broken === 'noRevisionCompare' ? 'write' : `write, if lock is ${message.revision}`;
          case 'wrote':
            return message.succeeded ? 'written' : 'refused';
        }
      },
      describeMessage: (message) => {
        switch (message.kind) {
          case 'lock':
            return { brief: 'lock?', noun: 'request for the lock' };
          case 'locked':
            return { brief: 'you have it', noun: `grant of the lock at revision ${message.revision}` };
          case 'keep-alive':
            return { brief: 'keep-alive', noun: `keep-alive for the lock at revision ${message.revision}` };
          case 'write':
            return {
              brief: 'write result',
              noun:
                broken === 'noRevisionCompare'
                  ? 'unconditional write'
                  : `write (only if the lock is still at revision ${message.revision})`,
            };
          case 'wrote':
            return message.succeeded
              ? { brief: 'written', noun: 'confirmation of the write' }
              : { brief: 'refused', noun: 'refusal of the write' };
        }
      },
      messageKind: (message) => {
        if (message.kind === 'wrote') return message.succeeded ? 'answer' : 'refusal';
        if (message.kind === 'lock') return 'question';
        return message.kind === 'locked' ? 'answer' : 'data';
      },
      messageOnBoard: (message) => {
        if (message.kind === 'locked') return `yours, revision ${message.revision}`;
        return message.kind === 'write' ? `result of lock ${message.revision}` : undefined;
      },
      timer: (timer) =>
        ({ ttl: 'lease timer', keepAlive: 'keep-alive timer', retry: 'retry timer', work: 'work timer' })[timer],
      timerSentence: (timer, node) =>
        ({
          ttl: `The lease expires, and ${node} deletes the lock`,
          keepAlive: `${node} sends a keep-alive`,
          retry: `${node} repeats its request`,
          work: `${node} finishes its work and sends the result`,
        })[timer],
      request: () => 'lock, work, write',
      requestSentence: (_, node) => `${node} asks for the lock`,
      response: (response) => response,
      role: ({ lock }, { holds }) => {
        if (lock) return `locked at ${lock.revision}`;
        return holds === null ? null : 'believes it holds';
      },
      change: (before, after) =>
        after.durable.results.length > before.durable.results.length
          ? `result written under ${after.durable.results.at(-1)}`
          : null,
      summary: ({ revision, lock, results }, volatile, self) =>
        self === etcdLeaseNode
          ? {
              facts: [
                {
                  name: 'locked by',
                  value: lock ? `Client ${lock.owner}, at ${lock.revision}` : 'nobody',
                  isOnDisk: true,
                },
                { name: 'revision', value: `${revision}`, isOnDisk: true },
              ],
              row: {
                name: 'results',
                cells: results.map((lockRevision) => ({ text: `by lock ${lockRevision}` })),
                isOnDisk: true,
              },
            }
          : summariseClient(volatile),
      node: (self) => (self === etcdLeaseNode ? 'etcd' : `Client ${self}`),
    },
  };
}

const summariseClient = (client: EtcdLeaseVolatile | null): NodeSummary => {
  if (client === null || client.operation === null) return {};
  return client.holds === null
    ? { facts: [{ name: 'waits for', value: 'the lock' }] }
    : { isInCharge: true, facts: [{ name: 'locked at', value: `${client.holds}` }] };
};
