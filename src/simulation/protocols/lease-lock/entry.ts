import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type FaultBudget, type RunConfig, type World } from '#simulation/simulator/world.ts';
import {
  leaseLock,
  lockServiceNode,
  storeNode,
  type LeaseLock,
  type LeaseLockBrokenRule,
  type LeaseLockOptions,
} from './protocol.ts';

/**
 * Returns the clients that believe they hold the lock, either because the lease hasn't expired on their own clock, or
 * because they've already checked the clock and started writing.
 */
export const findBelievedLockHolders = ({ nodes }: World<LeaseLock>): readonly NodeId[] =>
  nodes.flatMap(({ volatile, clock }, node) =>
    volatile?.phase === 'writing' || (volatile?.phase === 'holding' && clock < volatile.ends) ? [node] : [],
  );

function measureClockSkew({ nodes }: World<LeaseLock>): number {
  const clocks = nodes.filter((_, node) => node !== storeNode).map(({ clock }) => clock);
  return Math.max(...clocks) - Math.min(...clocks);
}

/**
 * Removes replies and releases that are too late to have any effect. This is safe because a token is never reused for
 * another lease, and each operation runs only once.
 */
function withoutIdlePackets(world: World<LeaseLock>): World<LeaseLock> {
  // The callback returns true to keep a packet.
  return filterPackets(world, ({ to, message }) => {
    const { durable, volatile } = world.nodes[to] ?? {};
    switch (message.kind) {
      case 'Granted':
        return volatile?.job?.operation === message.operation;
      case 'Written':
      case 'Refused':
        return volatile?.phase === 'writing' && volatile.token === message.token;
      case 'Release':
        return durable?.token === message.token && durable.lease !== null;
      default:
        return true;
    }
  });
}

/** Fails if the last write at the store has an older token than an earlier write. */
const mutualExclusion: Invariant<World<LeaseLock>> = {
  name: 'Mutual exclusion at the store',
  violation: ({ nodes }) => {
    const { written = null, highest = 0 } = nodes[storeNode]?.durable ?? {};
    return written && written.token < highest
      ? `the write of token ${written.token} landed after one of token ${highest}`
      : null;
  },
};

/**
 * Builds a cluster with a lock service (node 0), a store (node 1), and one client for each value to write (node 2
 * onwards).
 */
export const leaseLockConfig = (
  options: LeaseLockOptions,
  values: readonly string[],
  budget: Partial<FaultBudget>,
): RunConfig<LeaseLock> => ({
  protocol: leaseLock(options),
  size: values.length + 2,
  budget: { ...noFaults, ...budget },
  requests: [[], [], ...values.map((value) => [value])],
  sheltered: [lockServiceNode, storeNode],
  comparesHistory: false,
});

/** These are documented in `LeaseLockOptions`. */
const defaultOptions = { duration: 2, comparesTokens: true, savesToken: true };

export const leaseLockEntry: CatalogEntry<LeaseLock> = {
  id: 'lease-lock',
  name: 'Lock with a lease',
  source: 'Kleppmann 2016, How to do distributed locking',
  brokenRules: { noFencingToken: 'The store takes every write, also one whose token is older than one it has seen.' },
  options: defaultOptions,
  optionFields: { duration: { label: 'Length of a lease', isTime: true } },
  notes: ({ nodes }) => {
    // Keep this condition in step with `mutualExclusion`. `highest` is the highest token that the store has accepted.
    const { written, highest = 0 } = nodes[storeNode]?.durable ?? {};
    return written && written.token < highest
      ? [`the write with token ${written.token} landed after token ${highest}`]
      : [];
  },
  observations: {
    /** How many clients believe they hold the lock. */
    believedHolders: (world) => findBelievedLockHolders(world).length,
    /** 1 if the service has an unexpired lease on record, otherwise 0. No other node stores a lease. */
    holders: ({ nodes }) => nodes.filter(({ durable, clock }) => durable.lease && clock < durable.lease.ends).length,
    /**
     * The largest clock skew between the lock service and the clients, in ticks. If it stays at 0, the clocks aren't to
     * blame for a failure.
     */
    clocksApart: measureClockSkew,
    /**
     * How many clients passed their clock check and are still writing, although the lease has since expired even on
     * their own clock.
     */
    overstayers: ({ nodes }) =>
      nodes.filter(({ volatile, clock }) => volatile?.phase === 'writing' && clock >= volatile.ends).length,
    /** How many tokens the service has issued, which is also the newest token. */
    tokensLent: ({ nodes }) => nodes[lockServiceNode]?.durable.token ?? 0,
    /** The value in the store, or "nothing". */
    stored: ({ nodes }) => nodes[storeNode]?.durable.written?.value ?? 'nothing',
    /** The token under which that value was written, or 0. */
    storedToken: ({ nodes }) => nodes[storeNode]?.durable.written?.token ?? 0,
    /** How many `Refused` replies are in flight. */
    refusalsInFlight: ({ network }) => network.filter(({ message }) => message.kind === 'Refused').length,
    /** How many writes have returned `refused` to their client. */
    writesRefused: ({ history }) =>
      history.filter((event) => event.kind === 'returned' && event.response === 'refused').length,
    /** Whether the last write at the store has an older token than an earlier write. */
    oldWriteAfterNew: (world) => mutualExclusion.violation(world) !== null,
  },
  timeUnit: 's',
  example: (broken, _size, overrides) => ({
    config: leaseLockConfig(
      { ...defaultOptions, ...overrides, broken: broken as LeaseLockBrokenRule | undefined },
      ['x', 'y'],
      {
        ticks: 2,
        fires: 4,
      },
    ),
    withoutIdlePackets,
    timed: {
      link: { latency: [0.1, 0.3], loss: 0.1, duplication: 0.1 },
      // Pause the first client for longer than the default lease.
      faults: [
        { at: 1, move: { kind: 'pause', node: 2 } },
        { at: 6, move: { kind: 'resume', node: 2 } },
      ],
      thinkTime: [0, 0.5],
      clockRates: [1, 1, 1, 1],
    },
    invariants: [mutualExclusion],
    hasSettled: ({ waiting, requestsMade, nodes }) =>
      // Every node after the store is a client, and must have made its request.
      requestsMade.every((count, node) => node <= storeNode || count > 0) &&
      waiting.every((operation) => operation === null) &&
      nodes[storeNode]?.durable.written != null,
  }),
};
