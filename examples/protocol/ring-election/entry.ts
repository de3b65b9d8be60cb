import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { ringElection, type RingElection, type RingElectionBrokenRule } from './protocol.ts';

/** Counts the nodes that believe they're the leader. */
const countLeaders = ({ nodes }: World<RingElection>): number =>
  nodes.filter(({ volatile }, self) => volatile?.leader === self).length;

const atMostOneLeader: Invariant<World<RingElection>> = {
  name: 'At most one node is elected',
  violation: (world) => {
    const leaderCount = countLeaders(world);
    return leaderCount <= 1 ? null : `${leaderCount} nodes believe that they lead`;
  },
};

const brokenRules: Record<RingElectionBrokenRule, string> = {
  passesOnLowerNumbers: 'A node passes on every number, even one lower than its own: several nodes can be elected.',
};

export const ringElectionEntry: CatalogEntry<RingElection> = {
  id: 'ring-election',
  name: 'Ring election',
  source: 'Chang & Roberts 1979, An improved algorithm for decentralized extrema-finding',
  brokenRules,
  sizes: [3, 4, 5],
  observations: { leaders: countLeaders },
  example: (broken, size = 3) => ({
    config: {
      protocol: ringElection(broken as RingElectionBrokenRule | undefined),
      size,
      budget: { ...noFaults, drops: 1 },
      requests: Array.from({ length: size }, () => []),
      comparesHistory: false,
    },
    timed: { link: { latency: [1, 3], loss: 0.2, duplication: 0.1 } },
    invariants: [atMostOneLeader],
    hasSettled: ({ nodes }) => nodes.every(({ volatile }) => volatile?.leader === size - 1),
  }),
};
