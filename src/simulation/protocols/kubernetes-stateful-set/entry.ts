import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { controlPlaneNode, statefulSet, type StatefulSet, type StatefulSetBrokenRule } from './protocol.ts';

/** Returns the UID of each running `db-0`, with one entry per machine that's running one. */
export const listRunningDb0Uids = ({ nodes }: World<StatefulSet>): readonly number[] =>
  nodes.flatMap(({ volatile }) => (volatile && volatile.runs !== null ? [volatile.runs] : []));

/**
 * Whether `db-0` is marked for deletion, and the control plane is still waiting for the kubelet to confirm that the pod
 * has stopped.
 */
export const isDb0Stuck = ({ nodes }: World<StatefulSet>): boolean =>
  nodes[controlPlaneNode]?.durable.db0?.isDeleting === true;

const atMostOneDb0: Invariant<World<StatefulSet>> = {
  name: 'At most one db-0 runs',
  violation: (world) => {
    const uids = listRunningDb0Uids(world);
    return uids.length > 1 ? `db-0 runs ${uids.length} times: #${uids.join(' and #')}` : null;
  },
};

const brokenRules: Record<StatefulSetBrokenRule, string> = {
  forceDelete: 'A delete takes the object away at once, without the kubelet’s word that the pod has stopped.',
  readsOldCache: 'A kubelet believes an answer that is older than what it has seen, or meant for its earlier start.',
};

export const statefulSetEntry: CatalogEntry<StatefulSet> = {
  id: 'kubernetes-stateful-set',
  name: 'Kubernetes: a StatefulSet on unreachable nodes',
  source: 'Kubernetes documentation, Nodes; Force Delete StatefulSet Pods; kubernetes/kubernetes #59848',
  brokenRules,
  observations: {
    /** How many machines are running a `db-0`. */
    runningCopies: (world) => listRunningDb0Uids(world).length,
    /** Whether `db-0` is marked for deletion, but its kubelet hasn't confirmed that the pod has stopped. */
    deletionStuck: isDb0Stuck,
    /** How many objects named `db-0` have existed so far. */
    lives: ({ nodes }) => nodes[controlPlaneNode]?.durable.db0?.uid ?? 0,
  },
  timeUnit: 's',
  example: (broken) => ({
    config: {
      protocol: statefulSet({ broken: broken as StatefulSetBrokenRule | undefined }),
      size: 3,
      budget: noFaults,
      requests: [['delete']],
      sheltered: [controlPlaneNode],
      comparesHistory: false,
    },
    within: ({ nodes, network }) => {
      const controlPlane = nodes[controlPlaneNode];
      return (
        (controlPlane?.durable.db0?.uid ?? 0) <= 2 &&
        network.length <= 2 &&
        // `silent` lists the machines whose heartbeats have timed out. Node 2 is the one shown as "Node B".
        controlPlane?.volatile?.silent.includes(2) === false
      );
    },
    bounds: ['at most two messages under way at once', 'two lives of db-0', 'node B never called silent'],
    timed: {
      link: { latency: [1, 4], loss: 0.1, duplication: 0.1 },
      thinkTime: [20, 200],
      faults: [
        { at: 60, move: { kind: 'cut', between: [0, 1] } },
        { at: 180, move: { kind: 'heal', between: [0, 1] } },
        { at: 240, move: { kind: 'crash', node: 2 } },
        { at: 250, move: { kind: 'restart', node: 2 } },
      ],
    },
    invariants: [atMostOneDb0],
    hasSettled: (world) =>
      listRunningDb0Uids(world).length === 1 && !isDb0Stuck(world) && world.requestsMade[controlPlaneNode] === 1,
  }),
};
