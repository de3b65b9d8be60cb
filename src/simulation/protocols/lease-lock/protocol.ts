/**
 * A lock with a lease, and the store that it's meant to protect (Kleppmann 2016, How to do distributed locking; leases:
 * Gray & Cheriton 1989; tokens: Burrows 2006, §2.4). Node 0 is the lock service, node 1 is the store, and the rest are
 * clients. The lock service isn't replicated, and there's no renewal: a client that outlasts its lease has to acquire
 * the lock again.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface LeaseLockOptions {
  /**
   * How long a lease lasts, in ticks (think of them as seconds). The service counts from when it grants the lock, and
   * the client counts from when it sent its request.
   */
  readonly duration: number;
  /** Whether the store rejects a token that's lower than one it has seen. Defaults to true. */
  readonly comparesTokens?: boolean;
  /** Whether the store persists the highest token, rather than keeping it only in memory. Defaults to true. */
  readonly savesToken?: boolean;
  readonly broken?: LeaseLockBrokenRule | undefined;
}
export type LeaseLockBrokenRule = 'noFencingToken';

export type LeaseLockMessage =
  /** `asked` is the time on the client's clock when it sent the request. `Granted` echoes it. */
  | { readonly kind: 'Acquire'; readonly operation: OperationId; readonly asked: number }
  | { readonly kind: 'Granted'; readonly operation: OperationId; readonly asked: number; readonly token: number }
  | { readonly kind: 'Write'; readonly token: number; readonly value: string }
  | { readonly kind: 'Written' | 'Refused' | 'Release'; readonly token: number };

export interface LeaseLockDurable {
  /** Lock service only: the last fencing token that it issued. */
  readonly token: number;
  /**
   * Lock service only: the latest lease, or `null` if there's none or it was released. `ends` is on the service's
   * clock.
   */
  readonly lease: { readonly client: NodeId; readonly operation: OperationId; readonly ends: number } | null;
  /** Store only: the last write that it accepted. */
  readonly written: { readonly token: number; readonly value: string } | null;
  /** Store only: the highest token that it has seen. If `savesToken` is false, this is only used by checks. */
  readonly highest: number;
}
interface PendingWrite {
  readonly operation: OperationId;
  readonly value: string;
}
/**
 * A client's in-memory state. Checking the clock and writing are separate steps, so that the client can be paused
 * between them.
 */
export interface LeaseLockVolatile {
  /**
   * `asking` waits for the lock, `holding` has it but hasn't checked the clock yet, and `writing` has passed that
   * check.
   */
  readonly phase: 'idle' | 'asking' | 'holding' | 'writing';
  readonly job: PendingWrite | null;
  /**
   * The client's fencing token. If `savesToken` is false, the store uses this field for the highest token it has seen.
   */
  readonly token: number;
  /** When the lease expires, on the client's clock. */
  readonly ends: number;
}
/**
 * A client's timers: `check` compares its clock with the lease, `write` sends the write, and `retry` resends a request.
 */
type LeaseLockTimer = 'retry' | 'check' | 'write';
export type LeaseLock = Protocol<
  LeaseLockDurable,
  LeaseLockVolatile,
  LeaseLockMessage,
  LeaseLockTimer,
  string,
  'written' | 'refused'
>;
type Reaction = ReturnType<LeaseLock['step']>;

export const lockServiceNode: NodeId = 0;
export const storeNode: NodeId = 1;

const idleState: LeaseLockVolatile = { phase: 'idle', job: null, token: 0, ends: 0 };

export function leaseLock({ duration, comparesTokens = true, savesToken = true, broken }: LeaseLockOptions): LeaseLock {
  /** Requests the lock, and sets a timer to keep retrying until it's granted. */
  const acquire = (durable: LeaseLockDurable, job: PendingWrite, clock: number): Reaction => ({
    durable,
    volatile: { ...idleState, phase: 'asking', job },
    effects: [
      send(lockServiceNode, { kind: 'Acquire', operation: job.operation, asked: clock }),
      setTimer('retry', 1, 2),
    ],
  });

  const receiveAtLockService = (
    durable: LeaseLockDurable,
    volatile: LeaseLockVolatile,
    from: NodeId,
    message: LeaseLockMessage,
    clock: number,
  ): Reaction => {
    const { lease } = durable;
    if (message.kind === 'Acquire') {
      const { operation, asked } = message;
      const isDuplicate = lease?.operation === operation;
      // A client that repeats its request keeps its token and gets more time. Any other client gets no reply until the
      // lease has ended, and has to retry.
      if (lease !== null && clock < lease.ends && !isDuplicate) return { durable, volatile, effects: [] };
      const token = isDuplicate ? durable.token : durable.token + 1;
      return {
        durable: { ...durable, token, lease: { client: from, operation, ends: clock + duration } },
        volatile,
        effects: [send(from, { kind: 'Granted', operation, asked, token })],
      };
    }
    const isReleased = message.kind === 'Release' && message.token === durable.token;
    return { durable: isReleased ? { ...durable, lease: null } : durable, volatile, effects: [] };
  };

  const receiveAtStore = (
    durable: LeaseLockDurable,
    volatile: LeaseLockVolatile,
    from: NodeId,
    message: LeaseLockMessage,
  ): Reaction => {
    if (message.kind !== 'Write') return { durable, volatile, effects: [] };
    const { token, value } = message;
    const highestToken = savesToken ? durable.highest : volatile.token;
    if (token < highestToken && comparesTokens && broken !== 'noFencingToken') {
      return { durable, volatile, effects: [send(from, { kind: 'Refused', token })] };
    }
    return {
      durable: { ...durable, written: { token, value }, highest: Math.max(durable.highest, token) },
      volatile: savesToken ? volatile : { ...volatile, token: Math.max(highestToken, token) },
      effects: [send(from, { kind: 'Written', token })],
    };
  };

  const receiveAtClient = (
    durable: LeaseLockDurable,
    volatile: LeaseLockVolatile,
    message: LeaseLockMessage,
  ): Reaction => {
    const { phase, job, token } = volatile;
    if (message.kind === 'Granted' && phase === 'asking' && job?.operation === message.operation) {
      // The client counts from before it sent the request. So if the clocks agree, the lease never expires later for
      // the client than it does for the service.
      const ends = message.asked + duration;
      return {
        durable,
        volatile: { phase: 'holding', job, token: message.token, ends },
        effects: [clearTimer('retry'), setTimer('check', 0.2, 0.4)],
      };
    }
    const isWriteReply = message.kind === 'Written' || message.kind === 'Refused';
    if (!isWriteReply || phase !== 'writing' || job === null || message.token !== token) {
      return { durable, volatile, effects: [] };
    }
    return {
      durable,
      volatile: idleState,
      effects: [
        clearTimer('retry'),
        send(lockServiceNode, { kind: 'Release', token }),
        respond(job.operation, message.kind === 'Written' ? 'written' : 'refused'),
      ],
    };
  };

  const onTimer = (
    durable: LeaseLockDurable,
    volatile: LeaseLockVolatile,
    timer: LeaseLockTimer,
    clock: number,
  ): Reaction => {
    const { phase, job, token, ends } = volatile;
    if (job === null) return { durable, volatile, effects: [] };
    if (timer === 'check' && phase === 'holding' && clock < ends) {
      return { durable, volatile: { ...volatile, phase: 'writing' }, effects: [setTimer('write', 0, 0.1)] };
    }
    // The lock hasn't been granted yet, or the clock check found that the lease has expired.
    if (phase !== 'writing') return acquire(durable, job, clock);
    const effects = [send(storeNode, { kind: 'Write', token, value: job.value }), setTimer('retry', 1, 2)];
    return { durable, volatile, effects };
  };

  return {
    name: 'Lock with a lease',
    newDisk: () => ({ token: 0, lease: null, written: null, highest: 0 }),
    boot: () => ({ volatile: idleState, effects: [] }),
    step: (durable, volatile, event, { self, clock }) => {
      if (event.kind === 'request') {
        return acquire(durable, { operation: event.operation, value: event.request }, clock);
      }
      if (event.kind === 'timer') return onTimer(durable, volatile, event.timer, clock);
      const { from, message } = event;
      if (self === lockServiceNode) return receiveAtLockService(durable, volatile, from, message, clock);
      return self === storeNode
        ? receiveAtStore(durable, volatile, from, message)
        : receiveAtClient(durable, volatile, message);
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'Acquire':
            return 'Acquire';
          case 'Write':
            return `Write(${message.value}, token ${message.token})`;
          default:
            return `${message.kind}(token ${message.token})`;
        }
      },
      describeMessage: (message) => {
        switch (message.kind) {
          case 'Acquire':
            return { brief: 'lock?', noun: `lock request from tick ${message.asked}` };
          case 'Granted':
            return { brief: 'you have it', noun: `lease with token ${message.token}` };
          case 'Write':
            return { brief: `write ${message.value}`, noun: `write of ${message.value} with token ${message.token}` };
          case 'Release':
            return { brief: 'release', noun: `release of token ${message.token}` };
          default: {
            const outcome = message.kind === 'Written' ? 'written' : 'refused';
            return { brief: outcome, noun: `answer “${outcome}” to token ${message.token}` };
          }
        }
      },
      messageKind: createMessageKindLookup({
        Acquire: 'question',
        Granted: 'answer',
        Written: 'answer',
        Refused: 'refusal',
      }),
      messageOnBoard: (message) => {
        if (message.kind === 'Acquire') return `lock? at tick ${message.asked}`;
        if (message.kind === 'Granted') return `token ${message.token}, until ${message.asked + duration}`;
        return message.kind === 'Write' ? `write ${message.value}, token ${message.token}` : undefined;
      },
      timer: (timer) => ({ check: 'timer to look', write: 'timer to write', retry: 'retry timer' })[timer],
      firings: ['clock check or write', 'clock checks or writes'],
      timerSentence: (timer, node) =>
        `${node} ${{ check: 'looks at its clock', write: 'sends its write', retry: 'tries again' }[timer]}`,
      request: (value) => `write ${value} under the lock`,
      requestSentence: (value, node) => `${node} asks for the lock to write ${value}`,
      response: (response) => response,
      role: ({ written }, { phase, token }) => {
        if (written) return `has ${written.value}${savesToken ? `, token ${written.token}` : ''}`;
        if (phase === 'idle') return null;
        return phase === 'asking' ? 'asks for the lock' : `${phase}, token ${token}`;
      },
      change: (before, after) => {
        const { lease, token } = after.durable;
        if (lease === before.durable.lease) return null;
        return lease
          ? `lends the lock to ${getClientName(lease.client)}, token ${token}, until ${lease.ends}`
          : 'the lock is free';
      },
      summary: (durable, volatile, self, clock) => {
        if (self === lockServiceNode) return summariseLockService(durable);
        if (self !== storeNode) return summariseClient(volatile, clock);
        return savesToken ? summariseStore(durable) : summariseForgetfulStore(durable, volatile);
      },
      nodeNoun: (self) => ['the lock service', 'the store'][self],
      node: (self) => {
        if (self === lockServiceNode) return 'Lock service';
        return self === storeNode ? 'Store' : getClientName(self);
      },
    },
  };
}

const getClientName = (self: NodeId): string => `Client ${self - storeNode}`;

const summariseLockService = ({ lease, token }: LeaseLockDurable): NodeSummary => ({
  facts: [
    { name: 'lent to', value: lease ? getClientName(lease.client) : 'nobody', isOnDisk: true },
    ...(lease ? [{ name: 'lease ends at', value: `${lease.ends}`, isOnDisk: true }] : []),
    { name: 'newest token', value: `${token}`, isOnDisk: true },
  ],
});

const summariseStore = ({ written, highest }: LeaseLockDurable): NodeSummary => ({
  facts: written
    ? [
        { name: 'holds', value: written.value, isOnDisk: true },
        { name: 'written under token', value: `${written.token}`, isOnDisk: true },
        { name: 'highest token seen', value: `${highest}`, isOnDisk: true },
      ]
    : [{ name: 'holds', value: 'nothing', isOnDisk: true }],
});

/** Summarises a store that keeps its highest token only in memory. */
const summariseForgetfulStore = ({ written }: LeaseLockDurable, volatile: LeaseLockVolatile | null): NodeSummary => ({
  facts: [
    { name: 'holds', value: written?.value ?? 'nothing', isOnDisk: true },
    ...(volatile ? [{ name: 'highest token seen', value: `${volatile.token}` }] : []),
  ],
});

/** A client believes it holds the lock until the lease expires on its own clock, or for as long as it's writing. */
function summariseClient(client: LeaseLockVolatile | null, clock: number): NodeSummary {
  if (client === null || client.job === null) return {};
  const { phase, job, token, ends } = client;
  if (phase === 'asking') return { facts: [{ name: 'wants to write', value: job.value }] };
  return {
    isInCharge: phase === 'writing' || clock < ends,
    ...(phase === 'holding' && clock >= ends && { role: 'lease is over' }),
    facts: [
      { name: phase === 'writing' ? 'writes' : 'wants to write', value: job.value },
      { name: 'token', value: `${token}` },
      { name: 'lease ends at', value: `${ends}` },
    ],
  };
}
