import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { apiServerNode } from '#simulation/protocols/kit/families/api-server.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import {
  cacheNode,
  controllerNode,
  replicaSet,
  type ReplicaSet,
  type ReplicaSetBrokenRule,
  type ReplicaSetOptions,
} from './protocol.ts';

/** Counts the pods that really exist, according to the API server. */
export const countPods = ({ nodes }: World<ReplicaSet>): number =>
  nodes[apiServerNode]?.durable.store?.objects.length ?? 0;

/** Whether the cache is behind the API server. */
export const isCacheStale = ({ nodes }: World<ReplicaSet>): boolean =>
  // A cache that's down has no version, and counts as stale.
  (nodes[cacheNode]?.volatile?.cache?.version ?? -1) < (nodes[apiServerNode]?.durable.store?.version ?? 0);

/**
 * Whether the controller will never read or write again: no message is in flight, it has no pending write, and its
 * control loop's timer (`look`) isn't set.
 */
export function isControllerAsleep({ nodes, network }: World<ReplicaSet>): boolean {
  const node = nodes[controllerNode];
  if (network.length > 0 || !node?.volatile) return false;
  return node.volatile.writing === null && !node.timers.some(({ timer }) => timer === 'look');
}

const DESIRED_POD_COUNT = 3;

const noExtraPods: Invariant<World<ReplicaSet>> = {
  name: 'No pod too many',
  violation: (world) =>
    countPods(world) > DESIRED_POD_COUNT ? `${countPods(world)} pods exist, ${DESIRED_POD_COUNT} are wanted` : null,
};

/** Fails as soon as recovery is impossible: a pod is missing, and the controller will never check again. */
const missingPodIsNoticed: Invariant<World<ReplicaSet>> = {
  name: 'A missing pod is looked for',
  violation: (world) =>
    countPods(world) < DESIRED_POD_COUNT && isControllerAsleep(world)
      ? 'a pod is missing, and nobody will look again'
      : null,
};

const brokenRules: Record<ReplicaSetBrokenRule, string> = {
  readsOldCache: 'It acts on a cache that has not seen its own last write.',
  edgeTriggered: 'It acts on the news of a change alone, and never looks at the state again.',
};

export const replicaSetEntry: CatalogEntry<ReplicaSet> = {
  id: 'kubernetes-replica-set',
  name: 'Kubernetes: a controller and its cache',
  source: 'Kubernetes documentation, Controllers; Kubernetes API concepts, “Efficient detection of changes”',
  brokenRules,
  /** `pods` is how many pods exist at the start. */
  options: { pods: 2 },
  optionFields: { pods: { label: 'Pods at the start' } },
  observations: {
    pods: countPods,
    missingPods: (world) => Math.max(0, DESIRED_POD_COUNT - countPods(world)),
    /** Whether the API server has changes that the cache hasn't seen. */
    cacheIsBehind: isCacheStale,
    /** Whether exactly the desired number of pods exists, and the cache is up to date. */
    converged: (world) => countPods(world) === DESIRED_POD_COUNT && !isCacheStale(world),
    /** Whether the controller will never read or write again. */
    controllerAsleep: isControllerAsleep,
  },
  example: (broken, _size, overrides) => {
    const isEdgeTriggered = broken === 'edgeTriggered';
    return {
      config: {
        // Start with two of the three desired pods. The edge-triggered controller starts with all three, because it
        // only reacts when it's notified that a pod was lost.
        protocol: replicaSet({
          wanted: DESIRED_POD_COUNT,
          pods: isEdgeTriggered ? 3 : 2,
          ...(overrides as Partial<ReplicaSetOptions>),
          broken: broken as ReplicaSetBrokenRule | undefined,
        }),
        size: 3,
        // If a rule is disabled, allow one lost message but no duplicates, because a message that arrives twice could
        // hide what goes wrong without the rule.
        budget: { ...noFaults, drops: 1, duplicates: broken === undefined ? 1 : 0 },
        // The only request is made at node 0, the API server.
        requests: [['lose a pod']],
        comparesHistory: false,
      },
      within: (world) => world.network.length <= 3,
      bounds: ['at most three messages under way at once'],
      timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [40, 60] },
      invariants: [noExtraPods, missingPodIsNoticed],
      hasSettled: (world) =>
        countPods(world) === DESIRED_POD_COUNT && !isCacheStale(world) && world.requestsMade[apiServerNode] === 1,
    };
  },
};
