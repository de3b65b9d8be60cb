/**
 * Where should the copies of some data be, and how many of them should a request wait for? There are five sites with a
 * customer at each, and three replicas, one of which leads. Reads and writes go through the leader, which waits for the
 * replicas that answer fastest. The model leaves out faults, processing time, and answers that are occasionally slow.
 */
import { assert } from '#base/assert.ts';
import type { System } from '#simulation/simulator/system.ts';

/** The sites where customers are and where replicas can be placed. */
export const latencySites = ['California', 'Virginia', 'Ireland', 'Singapore', 'Tokyo'] as const;

const REPLICAS = 3;

/** `cables` uses measured round trips, and `light` the time that light would need in a straight fibre. */
export type LatencySource = 'cables' | 'light';

/** The choices made so far, in this order. Replicas are listed in the order of the sites. */
export interface ReplicaPlacement {
  readonly leader: number | null;
  readonly followers: readonly number[];
  /** How many replicas, including the leader, must store a write before it is acknowledged, or must answer a read. */
  readonly write: number | null;
  readonly read: number | null;
}

export type PlacementStep =
  | { readonly kind: 'lead' | 'place'; readonly site: number }
  | { readonly kind: 'write' | 'read'; readonly replicas: number };

/**
 * Round trips in milliseconds, row by row. These are medians over the 30 days to 29 June 2025 between West US, East US,
 * North Europe, Southeast Asia and Japan East, taking the larger of the two directions (Microsoft, Azure network
 * round-trip latency statistics).
 */
const measuredMs = [
  [0, 74, 140, 171, 108],
  [74, 0, 74, 223, 165],
  [140, 74, 0, 166, 233],
  [171, 223, 166, 0, 73],
  [108, 165, 233, 73, 0],
];

/** Great-circle distances between San Francisco, Washington, Dublin, Singapore and Tokyo. */
const kilometres = [
  [0, 3919, 8177, 13_582, 8272],
  [3919, 0, 5443, 15_539, 10_905],
  [8177, 5443, 0, 11_199, 9585],
  [13_582, 15_539, 11_199, 0, 5314],
  [8272, 10_905, 9585, 5314, 0],
];

/**
 * Light in glass travels 200 km in a millisecond (Grigorik 2013, chapter 1), so in that time it gets 100 km away and
 * back.
 */
const KILOMETRES_AND_BACK_A_MS = 100;

/**
 * A round trip in milliseconds, which is zero within a site. The time for light is rounded down, so it is never
 * overstated.
 */
export function roundTripMs(network: LatencySource, from: number, to: number): number {
  const distances = network === 'cables' ? measuredMs : kilometres;
  const distance = distances[from]?.[to];
  assert(distance !== undefined, 'both are sites');
  return network === 'cables' ? distance : Math.floor(distance / KILOMETRES_AND_BACK_A_MS);
}

/**
 * The player chooses the leader, two followers, W and R, one after the other. If any replica may answer a read, there
 * is no R to choose.
 */
export function latencyMap({
  choosesRead,
}: {
  readonly choosesRead: boolean;
}): System<ReplicaPlacement, PlacementStep> {
  const all = latencySites.map((_, site) => site);
  const counts = Array.from({ length: REPLICAS }, (_, index) => index + 1);
  return {
    init: () => ({ leader: null, followers: [], write: null, read: null }),
    key: ({ leader, followers, write, read }) => `${leader} ${followers.join()} ${write} ${read}`,
    moves: ({ leader, followers, write, read }) => {
      if (leader === null) return all.map((site) => ({ kind: 'lead', site }));
      if (followers.length < REPLICAS - 1) {
        return all
          .filter((site) => site !== leader && !followers.includes(site))
          .map((site) => ({ kind: 'place', site }));
      }
      if (write === null) return counts.map((replicas) => ({ kind: 'write', replicas }));
      if (read === null && choosesRead) return counts.map((replicas) => ({ kind: 'read', replicas }));
      return [];
    },
    apply: (placement, step) => {
      switch (step.kind) {
        case 'lead':
          return { ...placement, leader: step.site };
        case 'place':
          return {
            ...placement,
            followers: [...placement.followers, step.site].toSorted((one, other) => one - other),
          };
        case 'write':
          return { ...placement, write: step.replicas };
        default:
          return { ...placement, read: step.replicas };
      }
    },
  };
}

/** How long the leader waits until `replicas` replicas have answered. The leader itself is the first of them. */
export function quorumWaitMs(
  network: LatencySource,
  { leader, followers }: ReplicaPlacement,
  replicas: number,
): number {
  if (leader === null) return Infinity;
  const trips = followers
    .map((follower) => roundTripMs(network, leader, follower))
    .toSorted((one, other) => one - other);
  return replicas === 1 ? 0 : (trips[replicas - 2] ?? Infinity);
}

/** How long each customer waits if the leader replies after `replicas` replicas have answered it. */
export const latenciesViaLeaderMs = (
  network: LatencySource,
  placement: ReplicaPlacement,
  replicas: number,
): readonly number[] => {
  const { leader } = placement;
  if (leader === null) return [];
  const wait = quorumWaitMs(network, placement, replicas);
  return latencySites.map((_, customer) => roundTripMs(network, customer, leader) + wait);
};

/** The median wait of the customers for a write, or `Infinity` while W has not been chosen. */
export const medianWriteMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  placement.write === null ? Infinity : medianLatency(latenciesViaLeaderMs(network, placement, placement.write));

/** The median wait for a read that goes through the leader. */
export const medianReadMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  placement.read === null ? Infinity : medianLatency(latenciesViaLeaderMs(network, placement, placement.read));

/** How long each customer waits if the nearest replica answers from its own copy. Empty until all replicas are placed. */
export function nearestReplicaLatenciesMs(
  network: LatencySource,
  { leader, followers }: ReplicaPlacement,
): readonly number[] {
  if (leader === null || followers.length < REPLICAS - 1) return [];
  const replicas = [leader, ...followers];
  return latencySites.map((_, customer) =>
    Math.min(...replicas.map((replica) => roundTripMs(network, customer, replica))),
  );
}

/** The median wait for a read that the nearest replica answers. */
export const medianNearestReadMs = (network: LatencySource, placement: ReplicaPlacement): number =>
  medianLatency(nearestReplicaLatenciesMs(network, placement));

/** Whether every read asks at least one replica that has the latest acknowledged write. */
export const hasOverlappingQuorums = ({ write, read }: ReplicaPlacement): boolean =>
  write !== null && read !== null && write + read > REPLICAS;

export const medianLatency = (times: readonly number[]): number =>
  times.toSorted((one, other) => one - other)[Math.floor(times.length / 2)] ?? Infinity;
