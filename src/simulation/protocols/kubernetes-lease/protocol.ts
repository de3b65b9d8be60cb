/**
 * Replicas of a controller, here called candidates, that elect a leader through a Lease object, as client-go's
 * leaderelection does. Two candidates can never win the same transition of the Lease, but they can act as leader at the
 * same time, because nothing fences off the old leader's writes. Even a leader that reads another name in the Lease only
 * stops when its renewal deadline is over. The model leaves out releasing the Lease on shutdown, the leader's actual
 * work, and that a leader whose own Lease looks expired reads it before it writes.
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
  /** Called leaseTransitions in Kubernetes: how often the Lease has changed hands. */
  readonly transitions: number;
}
interface ObservedLease {
  readonly version: number;
  readonly record: LeaseRecord;
}
type LeaseElectionMessage =
  | { readonly kind: 'get' }
  | ({ readonly kind: 'lease' } & ObservedLease)
  | { readonly kind: 'put'; readonly version: number; readonly record: LeaseRecord }
  | { readonly kind: 'put-done'; readonly status: 200 | 404 | 409; readonly now: ObservedLease };
type LeaseElectionTimer = 'retry' | 'expired' | 'deadline';

export interface LeaseElectionDurable {
  /** Only used by the API server. */
  readonly store: ObjectStore<LeaseRecord> | null;
}
export interface LeaseElectionVolatile {
  /** The Lease as this candidate last saw it. */
  readonly observed: ObservedLease | null;
  /** Whether the candidate has seen no change of the Lease for a whole leaseDuration on its own clock. */
  readonly isExpired: boolean;
  /** The transition that made this candidate the leader, or `null` if it does not lead. */
  readonly leads: number | null;
  /** Whether a leader has tried to renew the Lease and not succeeded yet. Only then does its deadline run. */
  readonly isRenewing: boolean;
}
/** Clients make no requests here, so the types of request and response are only placeholders. */
export type LeaseElection = Protocol<
  LeaseElectionDurable,
  LeaseElectionVolatile,
  LeaseElectionMessage,
  LeaseElectionTimer,
  string,
  string
>;
type Reaction = ReturnType<LeaseElection['step']>;

/** The defaults of client-go are 15, 10 and 2 seconds for leaseDuration, renewDeadline and retryPeriod. */
const leaseDuration = 15;
const expiryTimer = setTimer('expired', leaseDuration);
const renewDeadlineTimer = setTimer('deadline', 10);
const retryTimer = setTimer('retry', 2, 3);

/** Node 0 is the API server, and the others are candidates (client-go, tools/leaderelection; Kubernetes: Leases). */
export function leaseElection({ broken }: LeaseElectionOptions = {}): LeaseElection {
  /**
   * Runs every retryPeriod. A leader renews its Lease, a candidate takes a Lease that is free or expired, and otherwise
   * it only reads the Lease. The deadline begins with a leader's first attempt after a success.
   */
  const acquireOrRenew = (durable: LeaseElectionDurable, volatile: LeaseElectionVolatile, self: NodeId): Reaction => {
    const { observed, isExpired, leads, isRenewing } = volatile;
    const isLeading = leads !== null;
    const tried = isLeading && !isRenewing ? { ...volatile, isRenewing: true } : volatile;
    const timers = isLeading && !isRenewing ? [retryTimer, renewDeadlineTimer] : [retryTimer];
    const isHolder = isLeading && observed?.record.holder === self;
    const isFree = observed !== null && (observed.record.holder === null || isExpired);
    if (!observed || (!isHolder && !isFree)) {
      return { durable, volatile: tried, effects: [send(apiServerNode, { kind: 'get' }), ...timers] };
    }
    const record = { holder: self, transitions: observed.record.transitions + (isHolder ? 0 : 1) };
    const put = send(apiServerNode, { kind: 'put', version: observed.version, record });
    return { durable, volatile: tried, effects: [put, ...timers] };
  };

  const receiveAtApiServer = (
    durable: LeaseElectionDurable,
    volatile: LeaseElectionVolatile,
    from: NodeId,
    message: LeaseElectionMessage,
  ): Reaction => {
    const store = durable.store as ObjectStore<LeaseRecord>;
    if (message.kind === 'get') {
      return { durable, volatile, effects: [send(from, { kind: 'lease', ...observedIn(store) })] };
    }
    if (message.kind !== 'put') return { durable, volatile, effects: [] };
    const expected = broken === 'versionIsNotCompared' ? null : message.version;
    const written = updateObject(store, 'lease', message.record, expected);
    const done = { kind: 'put-done', status: written.status, now: observedIn(written.store) } as const;
    return { durable: { store: written.store }, volatile, effects: [send(from, done)] };
  };

  /**
   * Whenever the Lease changes, the wait for its expiry starts again. Candidates compare versions, and never the clocks
   * of two machines.
   */
  const observe = (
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
        // The leader could not renew the Lease in time, so it steps down and waits like the others. If it has seen
        // another holder, that wait has begun already.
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
      if (message.kind === 'lease') return observe(durable, volatile, message, self);
      return message.kind === 'put-done'
        ? observe(durable, volatile, message.now, self)
        : { durable, volatile, effects: [] };
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'get':
            return 'get Lease';
          case 'lease':
            return `Lease: ${leaseText(message.record)}`;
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
              noun: `answer “held by ${holderText(message.record)}, version ${message.version}”`,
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
        if (store) return `Lease: ${leaseText(observedIn(store).record)}`;
        return leads === null ? null : 'leads';
      },
      summary: ({ store }, volatile) => (store ? apiServerSummary(store) : candidateSummary(volatile)),
      nodeNoun: (self) => (self === apiServerNode ? 'the API server' : undefined),
      node: (self) => (self === apiServerNode ? 'API server' : `Copy ${self}`),
    },
  };
}

const observedIn = ({ objects }: ObjectStore<LeaseRecord>): ObservedLease => {
  const lease = objects[0];
  return { version: lease?.version ?? 0, record: lease?.value ?? { holder: null, transitions: 0 } };
};

const leaseText = ({ holder }: LeaseRecord): string => (holder === null ? 'free' : `copy ${holder}`);

const holderText = ({ holder }: LeaseRecord): string => (holder === null ? 'nobody' : `copy ${holder}`);

const apiServerSummary = (store: ObjectStore<LeaseRecord>): NodeSummary => ({
  facts: [
    { name: 'held by', value: holderText(observedIn(store).record), isOnDisk: true },
    { name: 'version', value: `${store.version}`, isOnDisk: true },
  ],
});

function candidateSummary(candidate: LeaseElectionVolatile | null): NodeSummary {
  if (!candidate?.observed) return {};
  const { observed, isExpired, leads } = candidate;
  return {
    isInCharge: leads !== null,
    facts: [
      { name: 'saw it held by', value: holderText(observed.record) },
      { name: 'in version', value: `${observed.version}` },
      ...(isExpired ? [{ name: 'no change for', value: `${leaseDuration} s` }] : []),
    ],
  };
}
