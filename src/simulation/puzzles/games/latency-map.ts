/**
 * A model for choosing where to put replicas, and how many of them a request should wait for. There are five sites with
 * one customer each, and three replicas, one of which is the leader. Requests go through the leader, which waits for
 * the replicas that respond fastest, although one variant lets the nearest replica serve reads. The model ignores
 * faults, processing time and tail latency.
 */
import { assert } from '#base/assert.ts';
import type { System } from '#simulation/simulator/system.ts';

/** The sites where customers are and where replicas can be placed. */
export const latencySites = ['California', 'Virginia', 'Ireland', 'Singapore', 'Tokyo'] as const;

const REPLICA_COUNT = 3;

/** `cables` uses measured round-trip times, and `light` uses the time that light would take in a straight fibre. */
export type LatencySource = 'cables' | 'light';

/**
 * The player's choices so far, in the order they're made. Sites are indexes into `latencySites`, and followers are
 * sorted.
 */
export interface ReplicaPlacement {
  readonly leader: number | null;
  readonly followers: readonly number[];
  /**
   * W and R: how many replicas, including the leader, must store a write before it's acknowledged, or respond to a
   * read.
   */
  readonly write: number | null;
  readonly read: number | null;
}

/** `lead` places the leader, `place` places a follower, and `write` and `read` choose W and R. */
export type PlacementStep =
  | { readonly kind: 'lead' | 'place'; readonly site: number }
  | { readonly kind: 'write' | 'read'; readonly replicas: number };

/**
 * Round-trip times between the sites. These are medians over the 30 days to 29 June 2025 between West US, East US,
 * North Europe, Southeast Asia and Japan East, taking the larger of the two directions (Microsoft, Azure network
 * round-trip latency statistics).
 */
const measuredRoundTripsMs = [
  [0, 74, 140, 171, 108],
  [74, 0, 74, 223, 165],
  [140, 74, 0, 166, 233],
  [171, 223, 166, 0, 73],
  [108, 165, 233, 73, 0],
];

/** Great-circle distances between San Francisco, Washington, Dublin, Singapore and Tokyo. */
const distancesKm = [
  [0, 3919, 8177, 13_582, 8272],
  [3919, 0, 5443, 15_539, 10_905],
  [8177, 5443, 0, 11_199, 9585],
  [13_582, 15_539, 11_199, 0, 5314],
  [8272, 10_905, 9585, 5314, 0],
];

/**
 * Light travels 200 km per millisecond in glass (Grigorik 2013, chapter 1), so every 100 km of distance adds 1 ms to a
 * round trip.
 */
const KM_PER_ROUND_TRIP_MS = 100;

/**
 * Returns the round-trip time, which is zero within a site. For `light` it's rounded down, so it's never overstated.
 */
export function roundTripMs(network: LatencySource, from: number, to: number): number {
  const distances = network === 'cables' ? measuredRoundTripsMs : distancesKm;
  const distance = distances[from]?.[to];
  assert(distance !== undefined, 'both are sites');
  return network === 'cables' ? distance : Math.floor(distance / KM_PER_ROUND_TRIP_MS);
}

/**
 * The player chooses the leader, two followers, W and R, in that order. If any replica may serve a read (`choosesRead`
 * is false), there's no R to choose.
 */
export function latencyMap({
  choosesRead,
}: {
  readonly choosesRead: boolean;
}): System<ReplicaPlacement, PlacementStep> {
  const sites = latencySites.map((_, site) => site);
  const quorumSizes = Array.from({ length: REPLICA_COUNT }, (_, index) => index + 1);
  return {
    init: () => ({ leader: null, followers: [], write: null, read: null }),
    key: ({ leader, followers, write, read }) => `${leader} ${followers.join()} ${write} ${read}`,
    moves: ({ leader, followers, write, read }) => {
      if (leader === null) return sites.map((site) => ({ kind: 'lead', site }));
      if (followers.length < REPLICA_COUNT - 1) {
        return sites
          .filter((site) => site !== leader && !followers.includes(site))
          .map((site) => ({ kind: 'place', site }));
      }
      if (write === null) return quorumSizes.map((replicas) => ({ kind: 'write', replicas }));
      if (read === null && choosesRead) return quorumSizes.map((replicas) => ({ kind: 'read', replicas }));
      return [];
    },
    apply: (placement, step) => {
      switch (step.kind) {
        case 'lead':
          return { ...placement, leader: step.site };
        case 'place':
          return {
            ...placement,
            followers: [...placement.followers, step.site].toSorted((a, b) => a - b),
          };
        case 'write':
          return { ...placement, write: step.replicas };
        default:
          return { ...placement, read: step.replicas };
      }
    },
  };
}

/**
 * Returns how long the leader waits for `quorumSize` replicas to respond, or `Infinity` if there aren't enough. The
 * leader itself counts as the first, so the nearest follower is the second.
 */
export function quorumWaitMs(
  network: LatencySource,
  { leader, followers }: ReplicaPlacement,
  quorumSize: number,
): number {
  if (leader === null) return Infinity;
  const roundTripsMs = followers.map((follower) => roundTripMs(network, leader, follower)).toSorted((a, b) => a - b);
  return quorumSize === 1 ? 0 : (roundTripsMs[quorumSize - 2] ?? Infinity);
}

/**
 * Returns each customer's latency if the leader waits for `quorumSize` replicas before it responds. Empty until the
 * leader is placed.
 */
export const latenciesViaLeaderMs = (
  network: LatencySource,
  placement: ReplicaPlacement,
  quorumSize: number,
): readonly number[] => {
  const { leader } = placement;
  if (leader === null) return [];
  const waitMs = quorumWaitMs(network, placement, quorumSize);
  return latencySites.map((_, customer) => roundTripMs(network, customer, leader) + waitMs);
};

/** The customers' median write latency, or `Infinity` if W hasn't been chosen yet. */
export const medianWriteMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  placement.write === null ? Infinity : medianLatency(latenciesViaLeaderMs(network, placement, placement.write));

/** The customers' median latency for reads through the leader, or `Infinity` if R hasn't been chosen yet. */
export const medianReadMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  placement.read === null ? Infinity : medianLatency(latenciesViaLeaderMs(network, placement, placement.read));

/** Returns each customer's latency if the nearest replica serves reads locally. Empty until all replicas are placed. */
export function nearestReplicaLatenciesMs(
  network: LatencySource,
  { leader, followers }: ReplicaPlacement,
): readonly number[] {
  if (leader === null || followers.length < REPLICA_COUNT - 1) return [];
  const replicas = [leader, ...followers];
  return latencySites.map((_, customer) =>
    Math.min(...replicas.map((replica) => roundTripMs(network, customer, replica))),
  );
}

/** The customers' median latency for reads that the nearest replica serves. */
export const medianNearestReadMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  medianLatency(nearestReplicaLatenciesMs(network, placement));

/** Whether every read asks at least one replica that has the latest acknowledged write. */
export const hasOverlappingQuorums = ({ write, read }: ReplicaPlacement): boolean =>
  write !== null && read !== null && write + read > REPLICA_COUNT;

/** Returns `Infinity` for an empty list. */
export const medianLatency = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? Infinity;
