import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { apiServerNode } from '#simulation/protocols/kit/families/api-server.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { leaseElection, type LeaseElection, type LeaseElectionBrokenRule } from './protocol.ts';

/** Returns the candidates that are acting as leader. There can be two, because a Lease doesn't fence the old leader. */
export const findActingLeaders = ({ nodes }: World<LeaseElection>): readonly NodeId[] =>
  nodes.flatMap(({ volatile }, node) => (volatile && volatile.leads !== null ? [node] : []));

/**
 * Two candidates can act as leader at the same time, but each Lease transition has only one winner, because a put with
 * a stale version gets a 409.
 */
const oneWinnerPerTransition: Invariant<World<LeaseElection>> = {
  name: 'Each transition of the Lease has one winner',
  violation: (world) => {
    const wonTransitions = findActingLeaders(world).map((node) => world.nodes[node]?.volatile?.leads);
    const duplicateTransition = wonTransitions.find((transition, index) => wonTransitions.indexOf(transition) < index);
    return duplicateTransition === undefined ? null : `transition ${duplicateTransition} was won twice`;
  },
};

const brokenRules: Record<LeaseElectionBrokenRule, string> = {
  versionIsNotCompared: 'A put overwrites the Lease whatever its version: no 409.',
};

export const leaseElectionEntry: CatalogEntry<LeaseElection> = {
  id: 'kubernetes-lease',
  name: 'Kubernetes: leader election by a Lease',
  source: 'client-go, tools/leaderelection; Kubernetes documentation, Leases',
  brokenRules,
  observations: {
    actingLeaders: (world) => findActingLeaders(world).length,
    /** The node ID of the candidate that the Lease names as its holder, or 0 if the Lease is free. */
    holder: ({ nodes }) => nodes[apiServerNode]?.durable.store?.objects[0]?.value.holder ?? 0,
    /** How many times the Lease has changed hands. */
    transitions: ({ nodes }) => nodes[apiServerNode]?.durable.store?.objects[0]?.value.transitions ?? 0,
  },
  timeUnit: 's',
  example: (broken) => ({
    config: {
      protocol: leaseElection({ broken: broken as LeaseElectionBrokenRule | undefined }),
      size: 3,
      budget: noFaults,
      requests: [[], [], []],
      sheltered: [apiServerNode],
      comparesHistory: false,
    },
    within: ({ nodes, network }) => network.length <= 2 && (nodes[apiServerNode]?.durable.store?.version ?? 0) <= 3,
    bounds: ['at most two messages under way at once', 'at most three writes of the Lease'],
    timed: {
      link: { latency: [0.1, 0.4], loss: 0.1, duplication: 0.1 },
      faults: [
        { at: 30, move: { kind: 'pause', node: 1 } },
        { at: 60, move: { kind: 'resume', node: 1 } },
      ],
    },
    invariants: [oneWinnerPerTransition],
    hasSettled: (world) => findActingLeaders(world).length === 1,
  }),
};
