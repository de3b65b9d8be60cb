/** Works out which sets of replicas satisfy a consistency level. */
import type { Cluster } from './settings.ts';

/**
 * Returns every minimal set of replicas that satisfies the level. `coordinatorCentre` is the index of the coordinator's
 * data centre.
 */
export function listQuorums(
  { replicas, replicasByCentre }: Cluster,
  level: string,
  coordinatorCentre: number,
): Quorums {
  // Each group of replicas has to supply its own quorum.
  const groups =
    level === 'EACH_QUORUM'
      ? replicasByCentre
      : [level.startsWith('LOCAL') ? (replicasByCentre[coordinatorCentre] ?? []) : replicas];
  // Combine one quorum from each group in every possible way (a Cartesian product).
  return groups.reduce<Quorums>(
    (partialQuorums, group) => {
      const majority = Math.floor(group.length / 2) + 1;
      const groupQuorums = listSubsets(
        group,
        // Every other level, such as QUORUM or SERIAL, needs a majority.
        { ANY: 1, ONE: 1, LOCAL_ONE: 1, TWO: 2, ALL: group.length }[level] ?? majority,
      );
      return partialQuorums.flatMap((partialQuorum) =>
        groupQuorums.map((groupQuorum) => [...partialQuorum, ...groupQuorum]),
      );
    },
    [[]],
  );
}

/** Each quorum is a list of node indices. */
export type Quorums = readonly (readonly number[])[];

export const filterReachableQuorums = (quorums: Quorums, reachableNodes: readonly number[]): Quorums =>
  quorums.filter((quorum) => quorum.every((node) => reachableNodes.includes(node)));

const listSubsets = (nodes: readonly number[], size: number): Quorums =>
  size === 0
    ? [[]]
    : nodes.flatMap((node, index) => listSubsets(nodes.slice(index + 1), size - 1).map((rest) => [node, ...rest]));
