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

/** How many pods really exist, according to the API server. */
export const countPods = ({ nodes }: World<ReplicaSet>): number =>
  nodes[apiServerNode]?.durable.store?.objects.length ?? 0;

/** Whether the cache is behind the API server. */
export const isCacheStale = ({ nodes }: World<ReplicaSet>): boolean =>
  (nodes[cacheNode]?.volatile?.cache?.version ?? -1) < (nodes[apiServerNode]?.durable.store?.version ?? 0);

/**
 * Whether the controller will never look or write again: no message is in flight, it is waiting for no write, and no
 * timer will wake it.
 */
export function isControllerAsleep({ nodes, network }: World<ReplicaSet>): boolean {
  const node = nodes[controllerNode];
  if (network.length > 0 || !node?.volatile) return false;
  return node.volatile.writing === null && !node.timers.some(({ timer }) => timer === 'look');
}

const wanted = 3;

const noPodTooMany: Invariant<World<ReplicaSet>> = {
  name: 'No pod too many',
  violation: (world) => (countPods(world) > wanted ? `${countPods(world)} pods exist, ${wanted} are wanted` : null),
};

/** Fails as soon as it is too late: a pod is missing, and the controller will never look again. */
const somebodyWillLook: Invariant<World<ReplicaSet>> = {
  name: 'A missing pod is looked for',
  violation: (world) =>
    countPods(world) < wanted && isControllerAsleep(world) ? 'a pod is missing, and nobody will look again' : null,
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
    missingPods: (world) => Math.max(0, wanted - countPods(world)),
    /** Whether the API server has changes that the cache has not seen. */
    cacheIsBehind: isCacheStale,
    /** Whether exactly the wanted number of pods exists, and the cache knows it. */
    converged: (world) => countPods(world) === wanted && !isCacheStale(world),
    /** Whether the controller will never look or write again. */
    controllerAsleep: isControllerAsleep,
  },
  example: (broken, _size, overrides) => {
    const isEdgeTriggered = broken === 'edgeTriggered';
    return {
      config: {
        // Start with two of the three wanted pods. The edge-triggered controller starts with all three, because it only
        // reacts to the news that one is lost.
        protocol: replicaSet({
          wanted,
          pods: isEdgeTriggered ? 3 : 2,
          ...(overrides as Partial<ReplicaSetOptions>),
          broken: broken as ReplicaSetBrokenRule | undefined,
        }),
        size: 3,
        // If a rule is switched off, allow one lost message but no duplicate, because a message that arrives twice
        // could hide what goes wrong without the rule.
        budget: { ...noFaults, drops: 1, duplicates: broken === undefined ? 1 : 0 },
        requests: [['lose a pod']],
        comparesHistory: false,
      },
      within: (world) => world.network.length <= 3,
      bounds: ['at most three messages under way at once'],
      timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [40, 60] },
      invariants: [noPodTooMany, somebodyWillLook],
      hasSettled: (world) =>
        countPods(world) === wanted && !isCacheStale(world) && world.requestsMade[apiServerNode] === 1,
    };
  },
};
