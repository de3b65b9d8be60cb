import type { CustomerLatencies } from '#simulation/simulator/board.ts';
import type { GameEntry, GameDiagramEvent } from './game-entry.ts';
import {
  nearestReplicaLatenciesMs,
  latencyMap,
  medianLatency,
  medianNearestReadMs,
  hasOverlappingQuorums,
  medianReadMs,
  roundTripMs,
  latencySites,
  latenciesViaLeaderMs,
  quorumWaitMs,
  medianWriteMs,
  type PlacementStep,
  type LatencySource,
  type ReplicaPlacement,
} from './latency-map.ts';

const defaultOptions: { readonly network: LatencySource } = { network: 'cables' };

const shortNames = ['Calif.', 'Virg.', 'Irel.', 'Sing.', 'Tokyo'];

const getSiteName = (site: number): string => latencySites[site] ?? '';
/** Adds "+" if the median is only a lower bound, and returns "?" if it can't be calculated yet. */
const formatMedian = (latencies: CustomerLatencies | null): string =>
  latencies ? `${medianLatency(latencies.times)}${latencies.isLowerBound ? '+' : ''}` : '?';

/** Returns `null` if there are no latencies yet. `median` is the index of the site that has the median latency. */
const buildLatencies = (name: string, times: readonly number[], isLowerBound: boolean): CustomerLatencies | null =>
  times.length === 0 ? null : { name, times, median: times.indexOf(medianLatency(times)), isLowerBound };

/**
 * The player places a leader and two followers on five sites, and chooses how many replicas a write and a read wait
 * for.
 */
export const latencyMapGame: GameEntry<ReplicaPlacement, PlacementStep> = {
  id: 'latency-map',
  name: 'A map of delays',
  source: 'Microsoft 2025, Azure network round-trip latency statistics; Grigorik 2013, chapter 1',
  brokenRules: { nearestAnswers: 'The nearest replica answers a read from its own copy, which may be behind.' },
  options: defaultOptions,
  game: (brokenRuleId, _size, overrides) => {
    const { network } = { ...defaultOptions, ...overrides };
    const readsFromNearest = brokenRuleId === 'nearestAnswers';
    const getMedianReadMs = (placement: ReplicaPlacement): number =>
      (readsFromNearest ? medianNearestReadMs : medianReadMs)(network, placement);
    // Until W or R is chosen, the round trip to the leader is a lower bound on a request's latency.
    const getLatenciesViaLeader = (name: string, placement: ReplicaPlacement, quorumSize: number | null) =>
      buildLatencies(name, latenciesViaLeaderMs(network, placement, quorumSize ?? 1), quorumSize === null);
    const getWriteLatencies = (placement: ReplicaPlacement) =>
      getLatenciesViaLeader('writes', placement, placement.write);
    const getReadLatencies = (placement: ReplicaPlacement) =>
      readsFromNearest
        ? buildLatencies('reads', nearestReplicaLatenciesMs(network, placement), false)
        : getLatenciesViaLeader('reads', placement, placement.read);
    return {
      system: latencyMap({ choosesRead: !readsFromNearest }),
      nodes: latencySites,
      bounds: [
        '5 sites, one customer at each',
        '3 replicas, one of them the leader',
        network === 'cables' ? 'round trips as measured' : 'light in a straight fibre, 200 km in a millisecond',
        'no time is lost within a site',
        'no faults',
      ],
      describeMove: (placement, step) => describeStep(network, placement, step),
      explainMove: (_, step, after) => explainStep(network, step, after),
      listMoveNames: (step) => [step.kind, `${step.kind}: ${'site' in step ? getSiteName(step.site) : step.replicas}`],
      observations: {
        /** The customers' median read and write latencies, first in milliseconds and then as display text. */
        readMs: getMedianReadMs,
        writeMs: (placement) => medianWriteMs(network, placement),
        reads: (placement) => formatMedian(getReadLatencies(placement)),
        writes: (placement) => formatMedian(getWriteLatencies(placement)),
        /** Whether every read asks at least one replica that has the latest acknowledged write. */
        overlaps: hasOverlappingQuorums,
        leader: ({ leader }) => (leader === null ? 'nobody' : getSiteName(leader)),
      },
      invariants: [],
      board: (placement) => ({
        nodes: latencySites.map((name, site) => ({
          name,
          status: 'up',
          role: getRole(placement, site),
          troubles: [],
          summary: { isInCharge: placement.leader === site },
        })),
        messages: [],
        distances: {
          title: 'Round trips between the sites, in milliseconds',
          unit: 'ms',
          shortNames,
          rows: latencySites.map((_, from) => latencySites.map((__, to) => roundTripMs(network, from, to))),
          waits: [getReadLatencies(placement), getWriteLatencies(placement)].filter((latencies) => latencies !== null),
        },
      }),
      listMoveHandles: (placement, step) => [
        { on: 'node', node: 'site' in step ? step.site : (placement.leader ?? 0), verb: getButtonLabel(step) },
      ],
      draw: (before, step) => drawStep(network, before, step),
    };
  },
};

/** Returns the site's role. For the leader, this includes how many replicas a write and a read wait for. */
function getRole({ leader, followers, write, read }: ReplicaPlacement, site: number): string | null {
  if (site !== leader) return followers.includes(site) ? 'replica' : null;
  const quorumLabels = [...(write === null ? [] : [`W = ${write}`]), ...(read === null ? [] : [`R = ${read}`])];
  return ['leader', ...quorumLabels].join(', ');
}

function describeStep(network: LatencySource, placement: ReplicaPlacement, step: PlacementStep): string {
  switch (step.kind) {
    case 'lead':
      return `Put the leader in ${getSiteName(step.site)}`;
    case 'place':
      return `Put a replica in ${getSiteName(step.site)}, ${roundTripMs(network, placement.leader ?? 0, step.site)} ms from the leader`;
    default: {
      const requestType = step.kind === 'write' ? 'Writes' : 'Reads';
      if (step.replicas === 1) return `${requestType} wait for no replica except the leader`;
      return `${requestType} wait for ${step.replicas} replicas, which takes ${quorumWaitMs(network, placement, step.replicas)} ms`;
    }
  }
}

function explainStep(network: LatencySource, step: PlacementStep, after: ReplicaPlacement): string {
  if ('site' in step) {
    if (step.kind === 'lead') return `${getSiteName(step.site)} now leads, so every write has to travel there first`;
    return `${getSiteName(step.site)} now has a replica, and waiting for it costs the leader ${roundTripMs(network, after.leader ?? 0, step.site)} ms`;
  }
  const requestType = step.kind === 'write' ? 'Writes' : 'Reads';
  if (step.replicas === 1) {
    return `${requestType} only take the trip to the leader, because it waits for no other replica`;
  }
  const awaitedFollowers = step.replicas === 2 ? 'the nearer of its two followers' : 'both of its followers';
  return `${requestType} take ${quorumWaitMs(network, after, step.replicas)} ms on top of the trip to the leader, because it waits for ${awaitedFollowers}`;
}

/** The label doesn't include the distances, because they're shown next to the button. */
function getButtonLabel(step: PlacementStep): string {
  switch (step.kind) {
    case 'lead':
      return 'Put the leader here';
    case 'place':
      return 'Put a replica here';
    default:
      return `${step.kind === 'write' ? 'W' : 'R'} = ${step.replicas}`;
  }
}

function drawStep(
  network: LatencySource,
  { leader, followers }: ReplicaPlacement,
  step: PlacementStep,
): readonly GameDiagramEvent[] {
  const leaderSite = leader ?? 0;
  switch (step.kind) {
    case 'lead':
      return [{ kind: 'local', node: step.site, label: 'leads' }];
    case 'place':
      return [
        {
          kind: 'message',
          from: leaderSite,
          to: step.site,
          label: `${roundTripMs(network, leaderSite, step.site)} ms`,
        },
      ];
    default: {
      const awaitedFollowers = followers
        .toSorted((a, b) => roundTripMs(network, leaderSite, a) - roundTripMs(network, leaderSite, b))
        .slice(0, step.replicas - 1);
      return [
        { kind: 'local', node: leaderSite, label: `${step.kind}: ${step.replicas} of 3` },
        ...awaitedFollowers.map((to): GameDiagramEvent => ({
          kind: 'message',
          from: leaderSite,
          to,
          label: step.kind,
        })),
      ];
    }
  }
}
