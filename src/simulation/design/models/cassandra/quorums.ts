/** Works out which sets of replicas satisfy a consistency level. */
import type { Cluster } from './settings.ts';

/** Returns every minimal set of replicas that satisfies the level. `centre` is the coordinator's data centre. */
export function listQuorums({ replicas, centres }: Cluster, level: string, centre: number): Quorums {
  const groups = level === 'EACH_QUORUM' ? centres : [level.startsWith('LOCAL') ? (centres[centre] ?? []) : replicas];
  return groups.reduce<Quorums>(
    (partialQuorums, group) => {
      const majority = Math.floor(group.length / 2) + 1;
      const groupQuorums = listSubsets(
        group,
        { ANY: 1, ONE: 1, LOCAL_ONE: 1, TWO: 2, ALL: group.length }[level] ?? majority,
      );
      return partialQuorums.flatMap((partialQuorum) =>
        groupQuorums.map((groupQuorum) => [...partialQuorum, ...groupQuorum]),
      );
    },
    [[]],
  );
}

export type Quorums = readonly (readonly number[])[];

export const filterReachableQuorums = (quorums: Quorums, reachableNodes: readonly number[]): Quorums =>
  quorums.filter((quorum) => quorum.every((node) => reachableNodes.includes(node)));

const listSubsets = (nodes: readonly number[], size: number): Quorums =>
  size === 0
    ? [[]]
    : nodes.flatMap((node, index) => listSubsets(nodes.slice(index + 1), size - 1).map((rest) => [node, ...rest]));
