import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { gossip, type Gossip, type GossipBrokenRule } from './protocol.ts';

export const countInformedNodes = ({ nodes }: World<Gossip>): number =>
  nodes.filter(({ durable }) => durable.knows).length;

/** Fails as soon as the rumour has died out: some node hasn't heard it, and no node will spread it again. */
const rumourDoesNotDieOut: Invariant<World<Gossip>> = {
  name: 'The rumour does not die before all have heard it',
  violation: (world) => {
    const isAlive = world.network.length > 0 || world.nodes.some(({ volatile }) => volatile?.tells);
    return isAlive || countInformedNodes(world) === world.nodes.length
      ? null
      : `${countInformedNodes(world)} of ${world.nodes.length} have heard it, and nobody tells it any more`;
  },
};

const brokenRules: Record<GossipBrokenRule, string> = {
  losesInterest: 'Who tells somebody that knew already stops telling: some may never hear.',
};

export const gossipEntry: CatalogEntry<Gossip> = {
  id: 'gossip',
  name: 'Gossip',
  source: 'Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance',
  brokenRules,
  sizes: [3, 2, 4, 5, 6, 7, 8],
  sizeLabel: 'Nodes',
  observations: {
    /** How many nodes have heard the rumour. */
    informed: countInformedNodes,
    /** How many nodes know the rumour and still spread it. */
    tellers: ({ nodes }) => nodes.filter(({ volatile }) => volatile?.tells).length,
    /** The highest number of rounds in which any one node has sent the rumour, capped at 9. */
    rounds: ({ nodes }) => Math.max(...nodes.map(({ volatile }) => volatile?.rounds ?? 0)),
  },
  example: (broken, size = 3) => ({
    config: {
      protocol: gossip({ broken: broken as GossipBrokenRule | undefined }),
      size,
      budget: { ...noFaults, drops: 1 },
      requests: Array.from({ length: size }, () => []),
      comparesHistory: false,
    },
    within: ({ nodes, network }) => network.length <= 2 && nodes.every(({ volatile }) => (volatile?.rounds ?? 0) <= 2),
    bounds: ['at most two messages under way at once', 'two rounds of telling for each node'],
    timed: { link: { latency: [1, 3], loss: 0.2, duplication: 0.1 } },
    invariants: [rumourDoesNotDieOut],
    hasSettled: (world) => countInformedNodes(world) === world.nodes.length,
  }),
};
