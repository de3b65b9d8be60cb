/** The versioned list of pods that the API server stores and the cache copies. */
import type { ObjectStore } from '#simulation/protocols/kit/families/object-store.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';

export interface PodList {
  readonly version: number;
  readonly pods: readonly string[];
}
export interface PodWrite {
  readonly verb: 'create' | 'delete';
  readonly pod: string;
}

/** A pod has only a name, so the stored objects' values are `null`. */
export const toPodList = ({ version, objects }: ObjectStore<null>): PodList => ({
  version,
  pods: objects.map(({ name }) => name),
});

/** Returns the list after a write. `version` is the store version that the write created. */
export const applyPodWrite = ({ pods }: PodList, { verb, pod }: PodWrite, version: number): PodList => ({
  version,
  pods: verb === 'create' ? [...pods, pod] : pods.filter((name) => name !== pod),
});

export const formatPodWrite = ({ verb, pod }: PodWrite): string => `${verb} ${pod}`;

export const summarisePodList = ({ version, pods }: PodList, isOnDisk: boolean): NodeSummary => ({
  facts: [{ name: 'version', value: `${version}`, isOnDisk }],
  row: { name: 'pods', cells: pods.map((pod) => ({ text: pod })), isOnDisk },
});
