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

const options: { readonly network: LatencySource } = { network: 'cables' };

const shortNames = ['Calif.', 'Virg.', 'Irel.', 'Sing.', 'Tokyo'];

const nameOf = (site: number): string => latencySites[site] ?? '';
const inWords = (waits: CustomerLatencies | null): string =>
  waits ? `${medianLatency(waits.times)}${waits.isLowerBound ? '+' : ''}` : '?';

const waitsOf = (name: string, times: readonly number[], isLowerBound: boolean): CustomerLatencies | null =>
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
  options,
  game: (broken, _size, given) => {
    const { network } = { ...options, ...given };
    const isNearest = broken === 'nearestAnswers';
    const reads = (placement: ReplicaPlacement): number =>
      (isNearest ? medianNearestReadMs : medianReadMs)(network, placement);
    // Until W or R is chosen, a request takes at least the trip to the leader.
    const viaLeader = (name: string, placement: ReplicaPlacement, replicas: number | null) =>
      waitsOf(name, latenciesViaLeaderMs(network, placement, replicas ?? 1), replicas === null);
    const writeWaits = (placement: ReplicaPlacement) => viaLeader('writes', placement, placement.write);
    const readWaits = (placement: ReplicaPlacement) =>
      isNearest
        ? waitsOf('reads', nearestReplicaLatenciesMs(network, placement), false)
        : viaLeader('reads', placement, placement.read);
    return {
      system: latencyMap({ choosesRead: !isNearest }),
      nodes: latencySites,
      bounds: [
        '5 sites, one customer at each',
        '3 replicas, one of them the leader',
        network === 'cables' ? 'round trips as measured' : 'light in a straight fibre, 200 km in a millisecond',
        'no time is lost within a site',
        'no faults',
      ],
      describeMove: (placement, step) => sentenceOf(network, placement, step),
      explainMove: (_, step, after) => resultOf(network, step, after),
      listMoveNames: (step) => [step.kind, `${step.kind}: ${'site' in step ? nameOf(step.site) : step.replicas}`],
      observations: {
        /** The median wait of the customers for reads and writes: first in milliseconds, then in words. */
        readMs: reads,
        writeMs: (placement) => medianWriteMs(network, placement),
        reads: (placement) => inWords(readWaits(placement)),
        writes: (placement) => inWords(writeWaits(placement)),
        /** Whether every read asks at least one replica that has the latest acknowledged write. */
        overlaps: hasOverlappingQuorums,
        leader: ({ leader }) => (leader === null ? 'nobody' : nameOf(leader)),
      },
      invariants: [],
      board: (placement) => ({
        nodes: latencySites.map((name, site) => ({
          name,
          status: 'up',
          role: roleOf(placement, site),
          troubles: [],
          summary: { isInCharge: placement.leader === site },
        })),
        messages: [],
        distances: {
          title: 'Round trips between the sites, in milliseconds',
          unit: 'ms',
          shortNames,
          rows: latencySites.map((_, from) => latencySites.map((__, to) => roundTripMs(network, from, to))),
          waits: [readWaits(placement), writeWaits(placement)].filter((waits) => waits !== null),
        },
      }),
      handles: (placement, step) => [
        { on: 'node', node: 'site' in step ? step.site : (placement.leader ?? 0), verb: verbOf(step) },
      ],
      draw: (before, step) => drawStep(network, before, step),
    };
  },
};

/** What the site is for. For the leader, this includes how many replicas a write and a read wait for. */
function roleOf({ leader, followers, write, read }: ReplicaPlacement, site: number): string | null {
  if (site !== leader) return followers.includes(site) ? 'replica' : null;
  const waits = [...(write === null ? [] : [`W = ${write}`]), ...(read === null ? [] : [`R = ${read}`])];
  return ['leader', ...waits].join(', ');
}

function sentenceOf(network: LatencySource, placement: ReplicaPlacement, step: PlacementStep): string {
  switch (step.kind) {
    case 'lead':
      return `Put the leader in ${nameOf(step.site)}`;
    case 'place':
      return `Put a replica in ${nameOf(step.site)}, ${roundTripMs(network, placement.leader ?? 0, step.site)} ms from the leader`;
    default: {
      const requests = step.kind === 'write' ? 'Writes' : 'Reads';
      if (step.replicas === 1) return `${requests} wait for no replica except the leader`;
      return `${requests} wait for ${step.replicas} replicas, which takes ${quorumWaitMs(network, placement, step.replicas)} ms`;
    }
  }
}

function resultOf(network: LatencySource, step: PlacementStep, after: ReplicaPlacement): string {
  if ('site' in step) {
    if (step.kind === 'lead') return `${nameOf(step.site)} now leads, so every write has to travel there first`;
    return `${nameOf(step.site)} now has a replica, and waiting for it costs the leader ${roundTripMs(network, after.leader ?? 0, step.site)} ms`;
  }
  const requests = step.kind === 'write' ? 'Writes' : 'Reads';
  if (step.replicas === 1) return `${requests} only take the trip to the leader, because it waits for no other replica`;
  const slowest = step.replicas === 2 ? 'the nearer of its two followers' : 'both of its followers';
  return `${requests} take ${quorumWaitMs(network, after, step.replicas)} ms on top of the trip to the leader, because it waits for ${slowest}`;
}

/** The button for the step. The distances stand beside it, so it does not repeat them. */
function verbOf(step: PlacementStep): string {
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
  const first = leader ?? 0;
  switch (step.kind) {
    case 'lead':
      return [{ kind: 'local', node: step.site, label: 'leads' }];
    case 'place':
      return [{ kind: 'message', from: first, to: step.site, label: `${roundTripMs(network, first, step.site)} ms` }];
    default: {
      const asked = followers
        .toSorted((one, other) => roundTripMs(network, first, one) - roundTripMs(network, first, other))
        .slice(0, step.replicas - 1);
      return [
        { kind: 'local', node: first, label: `${step.kind}: ${step.replicas} of 3` },
        ...asked.map((to): GameDiagramEvent => ({ kind: 'message', from: first, to, label: step.kind })),
      ];
    }
  }
}
