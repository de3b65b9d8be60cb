import type { Waits } from '#simulation/simulator/board.ts';
import type { GameEntry, DrawnEvent } from './game-entry.ts';
import {
  fromNearestMs,
  latencyMap,
  median,
  nearestReadMs,
  overlaps,
  readMs,
  roundTripMs,
  sites,
  throughLeaderMs,
  waitMs,
  writeMs,
  type PlacementStep,
  type Network,
  type Placement,
} from './latency-map.ts';

const options: { readonly network: Network } = { network: 'cables' };

const shortNames = ['Calif.', 'Virg.', 'Irel.', 'Sing.', 'Tokyo'];

const nameOf = (site: number): string => sites[site] ?? '';
const inWords = (waits: Waits | null): string =>
  waits ? `${median(waits.times)}${waits.isLowerBound ? '+' : ''}` : '?';

const waitsOf = (name: string, times: readonly number[], isLowerBound: boolean): Waits | null =>
  times.length === 0 ? null : { name, times, median: times.indexOf(median(times)), isLowerBound };

/**
 * The player places a leader and two followers on five sites, and chooses how many replicas a write and a read wait
 * for.
 */
export const latencyMapGame: GameEntry<Placement, PlacementStep> = {
  id: 'latency-map',
  name: 'A map of delays',
  source: 'Microsoft 2025, Azure network round-trip latency statistics; Grigorik 2013, chapter 1',
  brokenRules: { nearestAnswers: 'The nearest replica answers a read from its own copy, which may be behind.' },
  options,
  game: (broken, _size, given) => {
    const { network } = { ...options, ...given };
    const isNearest = broken === 'nearestAnswers';
    const reads = (placement: Placement): number => (isNearest ? nearestReadMs : readMs)(network, placement);
    // Until W or R is chosen, a request takes at least the trip to the leader.
    const viaLeader = (name: string, placement: Placement, replicas: number | null) =>
      waitsOf(name, throughLeaderMs(network, placement, replicas ?? 1), replicas === null);
    const writeWaits = (placement: Placement) => viaLeader('writes', placement, placement.write);
    const readWaits = (placement: Placement) =>
      isNearest
        ? waitsOf('reads', fromNearestMs(network, placement), false)
        : viaLeader('reads', placement, placement.read);
    return {
      system: latencyMap({ choosesRead: !isNearest }),
      nodes: sites,
      bounds: [
        '5 sites, one customer at each',
        '3 replicas, one of them the leader',
        network === 'cables' ? 'round trips as measured' : 'light in a straight fibre, 200 km in a millisecond',
        'no time is lost within a site',
        'no faults',
      ],
      say: (placement, step) => sentenceOf(network, placement, step),
      tell: (_, step, after) => resultOf(network, step, after),
      namesOf: (step) => [step.kind, `${step.kind}: ${'site' in step ? nameOf(step.site) : step.replicas}`],
      observations: {
        /** The median wait of the customers for reads and writes: first in milliseconds, then in words. */
        readMs: reads,
        writeMs: (placement) => writeMs(network, placement),
        reads: (placement) => inWords(readWaits(placement)),
        writes: (placement) => inWords(writeWaits(placement)),
        /** Whether every read asks at least one replica that has the latest acknowledged write. */
        overlaps,
        leader: ({ leader }) => (leader === null ? 'nobody' : nameOf(leader)),
      },
      invariants: [],
      board: (placement) => ({
        nodes: sites.map((name, site) => ({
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
          rows: sites.map((_, from) => sites.map((__, to) => roundTripMs(network, from, to))),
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
function roleOf({ leader, followers, write, read }: Placement, site: number): string | null {
  if (site !== leader) return followers.includes(site) ? 'replica' : null;
  const waits = [...(write === null ? [] : [`W = ${write}`]), ...(read === null ? [] : [`R = ${read}`])];
  return ['leader', ...waits].join(', ');
}

function sentenceOf(network: Network, placement: Placement, step: PlacementStep): string {
  switch (step.kind) {
    case 'lead':
      return `Put the leader in ${nameOf(step.site)}`;
    case 'place':
      return `Put a replica in ${nameOf(step.site)}, ${roundTripMs(network, placement.leader ?? 0, step.site)} ms from the leader`;
    default: {
      const requests = step.kind === 'write' ? 'Writes' : 'Reads';
      if (step.replicas === 1) return `${requests} wait for no replica except the leader`;
      return `${requests} wait for ${step.replicas} replicas, which takes ${waitMs(network, placement, step.replicas)} ms`;
    }
  }
}

function resultOf(network: Network, step: PlacementStep, after: Placement): string {
  if ('site' in step) {
    if (step.kind === 'lead') return `${nameOf(step.site)} now leads, so every write has to travel there first`;
    return `${nameOf(step.site)} now has a replica, and waiting for it costs the leader ${roundTripMs(network, after.leader ?? 0, step.site)} ms`;
  }
  const requests = step.kind === 'write' ? 'Writes' : 'Reads';
  if (step.replicas === 1) return `${requests} only take the trip to the leader, because it waits for no other replica`;
  const slowest = step.replicas === 2 ? 'the nearer of its two followers' : 'both of its followers';
  return `${requests} take ${waitMs(network, after, step.replicas)} ms on top of the trip to the leader, because it waits for ${slowest}`;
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

function drawStep(network: Network, { leader, followers }: Placement, step: PlacementStep): readonly DrawnEvent[] {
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
        ...asked.map((to): DrawnEvent => ({ kind: 'message', from: first, to, label: step.kind })),
      ];
    }
  }
}
