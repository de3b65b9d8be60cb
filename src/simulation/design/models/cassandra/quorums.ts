/** Which replicas satisfy a consistency level. */
import type { Cluster } from './settings.ts';

/** Every smallest set of replicas that satisfies a level. `centre` is the data centre of the coordinator. */
export function listQuorums({ replicas, centres }: Cluster, level: string, centre: number): Quorums {
  const groups = level === 'EACH_QUORUM' ? centres : [level.startsWith('LOCAL') ? (centres[centre] ?? []) : replicas];
  return groups.reduce<Quorums>(
    (earlier, group) => {
      const majority = Math.floor(group.length / 2) + 1;
      const sets = subsets(group, { ANY: 1, ONE: 1, LOCAL_ONE: 1, TWO: 2, ALL: group.length }[level] ?? majority);
      return earlier.flatMap((one) => sets.map((other) => [...one, ...other]));
    },
    [[]],
  );
}

export type Quorums = readonly (readonly number[])[];

export const filterReachableQuorums = (quorums: Quorums, nodes: readonly number[]): Quorums =>
  quorums.filter((quorum) => quorum.every((at) => nodes.includes(at)));

const subsets = (nodes: readonly number[], size: number): Quorums =>
  size === 0
    ? [[]]
    : nodes.flatMap((at, index) => subsets(nodes.slice(index + 1), size - 1).map((rest) => [at, ...rest]));
