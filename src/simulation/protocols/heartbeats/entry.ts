import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { assessHeartbeats } from './assess.ts';
import { heartbeats, type Heartbeats, type HeartbeatsBrokenRule } from './protocol.ts';

/**
 * Returns each watcher that suspects a node that isn't down, paired with that node. The node may be paused, partitioned
 * or slow, or its messages may just be delayed.
 */
export const findWrongSuspicions = ({
  nodes,
}: World<Heartbeats>): readonly (readonly [watcher: NodeId, suspect: NodeId])[] =>
  nodes.flatMap(({ volatile }, watcher) =>
    (volatile?.watched ?? [])
      .filter(({ peer, isSuspected }) => isSuspected && nodes[peer]?.status !== 'down')
      .map(({ peer }) => [watcher, peer] as const),
  );

/** Returns each watcher that doesn't suspect a crashed node yet, paired with that node. */
export const findUndetectedCrashes = ({
  nodes,
}: World<Heartbeats>): readonly (readonly [watcher: NodeId, dead: NodeId])[] =>
  nodes.flatMap(({ volatile }, watcher) =>
    (volatile?.watched ?? [])
      .filter(({ peer, isSuspected }) => !isSuspected && nodes[peer]?.status === 'down')
      .map(({ peer }) => [watcher, peer] as const),
  );

/**
 * Returns a search bound with the timing assumptions that make timeouts meaningful:
 * - Clocks tick in turn, starting with A's, and none goes past `horizon`.
 * - No heartbeat is in flight for more than `delay` ticks of its sender's clock.
 * - No running node sends its heartbeat more than one tick late.
 */
export function createDelayBound({ delay, horizon }: { readonly delay: number; readonly horizon: number }) {
  return ({ nodes, network }: World<Heartbeats>): boolean => {
    const clocks = nodes.map(({ clock }) => clock);
    const maxClock = Math.max(...clocks);
    if (
      maxClock > horizon ||
      // Ticking in turn means that no clock is ahead of the previous node's, or more than one tick behind the highest.
      clocks.some((clock, node) => clock > (clocks[node - 1] ?? maxClock) || clock < maxClock - 1)
    ) {
      return false;
    }
    if (network.some(({ from, message }) => (clocks[from] ?? 0) - message.sentAt > delay)) return false;
    return nodes.every(
      ({ status, volatile, clock }) =>
        status !== 'up' || volatile === null || volatile.sentAt === null || clock - volatile.sentAt <= 1,
    );
  };
}

const strongAccuracy: Invariant<World<Heartbeats>> = {
  name: 'Strong Accuracy',
  violation: (world) => {
    const [pair] = findWrongSuspicions(world);
    return pair === undefined ? null : `${nodeLetter(pair[0])} suspects ${nodeLetter(pair[1])}, which is not down`;
  },
};

/** A watcher must stop suspecting a node once it hears from that node again. */
const suspectsAreSilent: Invariant<World<Heartbeats>> = {
  name: 'Suspects are silent',
  violation: ({ nodes }) => {
    for (const [watcher, { volatile, clock }] of nodes.entries()) {
      const recentlyHeardSuspect = volatile?.watched.find(
        ({ isSuspected, heardAt, timeout }) => isSuspected && clock - heardAt < timeout,
      );
      if (recentlyHeardSuspect) {
        return `${nodeLetter(watcher)} suspects ${nodeLetter(recentlyHeardSuspect.peer)}, which it has just heard from`;
      }
    }
    return null;
  },
};

/**
 * All in ticks: `timeout` is the silence that triggers a suspicion, `delay` is the longest that a heartbeat can be in
 * flight, and `horizon` is the time at which the clocks stop.
 */
const defaultOptions = { timeout: 5, delay: 2, horizon: 8 };

export const heartbeatsEntry: CatalogEntry<Heartbeats> = {
  id: 'heartbeats',
  name: 'Heartbeats',
  source: 'Chandra & Toueg 1996, Unreliable Failure Detectors for Reliable Distributed Systems',
  brokenRules: {
    heartbeatDoesNotRestartTheWait: 'A heartbeat does not start the wait for the next one anew.',
    suspicionIsForever: 'A suspicion is not taken back when the suspect is heard from.',
  },
  options: defaultOptions,
  optionFields: { timeout: { label: 'Silence before a node is suspected', isTime: true } },
  assess: assessHeartbeats,
  observations: {
    /** How many (watcher, peer) pairs there are in which the peer is suspected but isn't down. */
    wrongSuspicions: (world) => findWrongSuspicions(world).length,
    /** How many (watcher, peer) pairs there are in which the peer is down but isn't suspected yet. */
    missedDeaths: (world) => findUndetectedCrashes(world).length,
    /** The longest time in ticks since any watcher last heard from a node that it watches. */
    silence: ({ nodes }) =>
      Math.max(
        0,
        ...nodes.flatMap(({ volatile, clock }) => (volatile?.watched ?? []).map(({ heardAt }) => clock - heardAt)),
      ),
    /** The time on the clock that's furthest ahead. */
    time: ({ nodes }) => Math.max(...nodes.map(({ clock }) => clock)),
  },
  timeUnit: 's',
  example: (broken, _size, overrides) => {
    // To show a suspicion that's never withdrawn, we first need a wrong one, which takes a heartbeat that's delayed
    // beyond the default limit.
    const allowsLateHeartbeat = broken === 'suspicionIsForever';
    const { timeout, delay, horizon } = { ...defaultOptions, ...(allowsLateHeartbeat && { delay: 8 }), ...overrides };
    const config: RunConfig<Heartbeats> = {
      protocol: heartbeats({ timeout, silentNodes: [0], broken: broken as HeartbeatsBrokenRule | undefined }),
      size: 2,
      budget: { ...noFaults, ticks: Infinity },
      requests: [[], []],
      sheltered: [0],
      comparesHistory: false,
    };
    return {
      config,
      within: createDelayBound({ delay, horizon }),
      bounds: [
        `no heartbeat under way longer than ${delay} ticks`,
        `clocks that tick in turn, up to ${horizon}`,
        'no node late with a heartbeat by more than a tick',
      ],
      timed: {
        link: { latency: [0.5, 2], loss: 0, duplication: 0 },
        clockRates: [1, 1],
        faults: [{ at: 20.5, move: { kind: 'crash', node: 1 } }],
      },
      invariants: allowsLateHeartbeat ? [suspectsAreSilent] : [suspectsAreSilent, strongAccuracy],
      hasSettled: (world) => findWrongSuspicions(world).length === 0 && findUndetectedCrashes(world).length === 0,
    };
  },
};
