/**
 * Replicas of a controller (the candidates) elect a leader through a Lease object, as in client-go's leaderelection
 * package. Two candidates can never win the same Lease transition, but they can act as leader at the same time, because
 * nothing fences the old leader's writes. Even a leader that sees another holder in the Lease only stops when its
 * renewal deadline passes.
 *
 * The model leaves out releasing the Lease on shutdown, the leader's actual work, and the read that a leader does
 * before writing if its own Lease looks expired.
 */
import { apiServerNode } from '#simulation/protocols/kit/families/api-server.ts';
import { updateObject, type ObjectStore } from '#simulation/protocols/kit/families/object-store.ts';
import { clearTimer, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';

export interface LeaseElectionOptions {
  readonly broken?: LeaseElectionBrokenRule | undefined;
}
export type LeaseElectionBrokenRule = 'versionIsNotCompared';

export interface LeaseRecord {
  readonly holder: NodeId | null;
  /** How many times the Lease has changed hands (leaseTransitions in Kubernetes). */
  readonly transitions: number;
}
interface ObservedLease {
  readonly version: number;
  readonly record: LeaseRecord;
}
type LeaseElectionMessage =
  | { readonly kind: 'get' }
  | ({ readonly kind: 'lease' } & ObservedLease)
  /** Replaces the Lease, provided that it's still at `version`. */
  | { readonly kind: 'put'; readonly version: number; readonly record: LeaseRecord }
  /** `now` is the Lease as it is after the put, whether or not the put succeeded. */
  | { readonly kind: 'put-done'; readonly status: 200 | 404 | 409; readonly now: ObservedLease };
/** `retry` fires every retryPeriod, `expired` after leaseDuration, and `deadline` after renewDeadline. */
type LeaseElectionTimer = 'retry' | 'expired' | 'deadline';

export interface LeaseElectionDurable {
  /** Only used by the API server. */
  readonly store: ObjectStore<LeaseRecord> | null;
}
export interface LeaseElectionVolatile {
  /** The Lease as this candidate last saw it. */
  readonly observed: ObservedLease | null;
  /** Whether the candidate has seen no change to the Lease for a full leaseDuration on its own clock. */
  readonly isExpired: boolean;
  /** The number of the transition that made this candidate the leader, or `null` if it isn't the leader. */
  readonly leads: number | null;
  /**
   * Whether the leader has tried to renew the Lease and hasn't succeeded yet. Its deadline only runs during this time.
   */
  readonly isRenewing: boolean;
}
/** This protocol has no client requests, so the request and response types are just placeholders. */
export type LeaseElection = Protocol<
  LeaseElectionDurable,
  LeaseElectionVolatile,
  LeaseElectionMessage,
  LeaseElectionTimer,
  string,
  string
>;
type Reaction = ReturnType<LeaseElection['step']>;

/** client-go's defaults are 15 seconds for leaseDuration, 10 for renewDeadline and 2 for retryPeriod. */
const LEASE_DURATION_SECONDS = 15;
const expiryTimer = setTimer('expired', LEASE_DURATION_SECONDS);
const renewDeadlineTimer = setTimer('deadline', 10);
const retryTimer = setTimer('retry', 2, 3);

/** Node 0 is the API server, and the others are candidates (client-go, tools/leaderelection; Kubernetes: Leases). */
export function leaseElection({ broken }: LeaseElectionOptions = {}): LeaseElection {
  /**
   * Runs every retryPeriod. A leader renews its Lease, and a candidate takes a Lease that's free or expired. Otherwise,
   * the node just reads the Lease. The renewal deadline starts with the leader's first attempt after a success.
   */
  const acquireOrRenew = (durable: LeaseElectionDurable, volatile: LeaseElectionVolatile, self: NodeId): Reaction => {
    const { observed, isExpired, leads, isRenewing } = volatile;
    const isLeading = leads !== null;
    const nextVolatile = isLeading && !isRenewing ? { ...volatile, isRenewing: true } : volatile;
    const timers = isLeading && !isRenewing ? [retryTimer, renewDeadlineTimer] : [retryTimer];
    const isHolder = isLeading && observed?.record.holder === self;
    const isFree = observed !== null && (observed.record.holder === null || isExpired);
    if (!observed || (!isHolder && !isFree)) {
      return { durable, volatile: nextVolatile, effects: [send(apiServerNode, { kind: 'get' }), ...timers] };
    }
    const record = { holder: self, transitions: observed.record.transitions + (isHolder ? 0 : 1) };
    const put = send(apiServerNode, { kind: 'put', version: observed.version, record });
    return { durable, volatile: nextVolatile, effects: [put, ...timers] };
  };

  const receiveAtApiServer = (
    durable: LeaseElectionDurable,
    volatile: LeaseElectionVolatile,
    from: NodeId,
    message: LeaseElectionMessage,
  ): Reaction => {
    const store = durable.store as ObjectStore<LeaseRecord>;
    if (message.kind === 'get') {
      return { durable, volatile, effects: [send(from, { kind: 'lease', ...readLease(store) })] };
    }
    if (message.kind !== 'put') return { durable, volatile, effects: [] };
    const expectedVersion = broken === 'versionIsNotCompared' ? null : message.version;
    const result = updateObject(store, 'lease', message.record, expectedVersion);
    const reply = { kind: 'put-done', status: result.status, now: readLease(result.store) } as const;
    return { durable: { store: result.store }, volatile, effects: [send(from, reply)] };
  };

  /**
   * Records the Lease if its version is newer than the last one seen. If the Lease names this candidate, the candidate
   * becomes or stays leader. Otherwise, its wait for the Lease to expire restarts. Candidates only compare versions,
   * and never two machines' clocks.
   */
  const observeLease = (
    durable: LeaseElectionDurable,
    volatile: LeaseElectionVolatile,
    { version, record }: ObservedLease,
    self: NodeId,
  ): Reaction => {
    if (volatile.observed && version <= volatile.observed.version) return { durable, volatile, effects: [] };
    const observed = { version, record };
    if (record.holder !== self) {
      return { durable, volatile: { ...volatile, observed, isExpired: false }, effects: [expiryTimer] };
    }
    return {
      durable,
      volatile: { observed, isExpired: false, leads: record.transitions, isRenewing: false },
      effects: [clearTimer('deadline'), clearTimer('expired')],
    };
  };

  const onTimer = (
    durable: LeaseElectionDurable,
    volatile: LeaseElectionVolatile,
    timer: LeaseElectionTimer,
    self: NodeId,
  ): Reaction => {
    switch (timer) {
      case 'retry':
        return acquireOrRenew(durable, volatile, self);
      case 'expired':
        return { durable, volatile: { ...volatile, isExpired: true }, effects: [] };
      case 'deadline':
        // The leader couldn't renew the Lease in time, so it steps down and waits for it to expire, like any candidate.
        // If it has seen another holder, its expiry timer has already been started.
        return {
          durable,
          volatile: { ...volatile, leads: null, isRenewing: false },
          effects: volatile.observed?.record.holder === self ? [expiryTimer] : [],
        };
    }
  };

  return {
    name: 'Kubernetes Lease',
    newDisk: (self) => ({
      store:
        self === apiServerNode
          ? { version: 1, objects: [{ name: 'lease', version: 1, value: { holder: null, transitions: 0 } }] }
          : null,
    }),
    boot: (_, { self }) => ({
      volatile: { observed: null, isExpired: false, leads: null, isRenewing: false },
      effects: self === apiServerNode ? [] : [retryTimer],
    }),
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') return { durable, volatile, effects: [] };
      if (event.kind === 'timer') return onTimer(durable, volatile, event.timer, self);
      const { from, message } = event;
      if (self === apiServerNode) return receiveAtApiServer(durable, volatile, from, message);
      if (message.kind === 'lease') return observeLease(durable, volatile, message, self);
      return message.kind === 'put-done'
        ? observeLease(durable, volatile, message.now, self)
        : { durable, volatile, effects: [] };
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'get':
            return 'get Lease';
          case 'lease':
            return `Lease: ${formatLeaseStatus(message.record)}`;
          case 'put':
            return `put Lease if ${message.version}`;
          default:
            return message.status === 200 ? `200 (version ${message.now.version})` : '409 Conflict';
        }
      },
      describeMessage: (message) => {
        switch (message.kind) {
          case 'get':
            return { brief: 'who leads?', noun: 'request to read the Lease' };
          case 'lease':
            return {
              brief: message.record.holder === null ? 'it is free' : 'it is taken',
              noun: `answer “held by ${formatHolder(message.record)}, version ${message.version}”`,
            };
          case 'put':
            return { brief: 'update Lease', noun: `update of the Lease (based on version ${message.version})` };
          default:
            return message.status === 200
              ? { brief: 'updated', noun: `confirmation of Lease version ${message.now.version}` }
              : { brief: 'conflict', noun: 'refusal (409 Conflict)' };
        }
      },
      timer: (timer) => ({ retry: 'retry timer', expired: 'lease timer', deadline: 'renewal timer' })[timer],
      timerSentence: (timer, node) =>
        ({
          retry: `${node} tries to acquire or renew the Lease`,
          expired: `${node} considers the Lease expired`,
          deadline: `${node} has not renewed the Lease in time and steps down`,
        })[timer],
      request: (request) => request,
      requestSentence: (request) => request,
      response: (response) => response,
      role: ({ store }, { leads }) => {
        if (store) return `Lease: ${formatLeaseStatus(readLease(store).record)}`;
        return leads === null ? null : 'leads';
      },
      summary: ({ store }, volatile) => (store ? summariseApiServer(store) : summariseCandidate(volatile)),
      nodeNoun: (self) => (self === apiServerNode ? 'the API server' : undefined),
      node: (self) => (self === apiServerNode ? 'API server' : `Copy ${self}`),
    },
  };
}

const readLease = ({ objects }: ObjectStore<LeaseRecord>): ObservedLease => {
  const lease = objects[0];
  return { version: lease?.version ?? 0, record: lease?.value ?? { holder: null, transitions: 0 } };
};

const formatLeaseStatus = ({ holder }: LeaseRecord): string => (holder === null ? 'free' : `copy ${holder}`);

const formatHolder = ({ holder }: LeaseRecord): string => (holder === null ? 'nobody' : `copy ${holder}`);

const summariseApiServer = (store: ObjectStore<LeaseRecord>): NodeSummary => ({
  facts: [
    { name: 'held by', value: formatHolder(readLease(store).record), isOnDisk: true },
    { name: 'version', value: `${store.version}`, isOnDisk: true },
  ],
});

function summariseCandidate(candidate: LeaseElectionVolatile | null): NodeSummary {
  if (!candidate?.observed) return {};
  const { observed, isExpired, leads } = candidate;
  return {
    isInCharge: leads !== null,
    facts: [
      { name: 'saw it held by', value: formatHolder(observed.record) },
      { name: 'in version', value: `${observed.version}` },
      ...(isExpired ? [{ name: 'no change for', value: `${LEASE_DURATION_SECONDS} s` }] : []),
    ],
  };
}
