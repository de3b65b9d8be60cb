/** Checks whether Cassandra can still serve a request after node failures or a network partition. */
import type { HarmSearch } from '#optional/design/rules/model.ts';
import { NETWORK_CHANGE, note } from '#optional/design/rules/step-events.ts';
import { keyByZone } from '#optional/design/rules/zones.ts';
import { buildClusterBoard } from './board.ts';
import { failureEvents } from './events.ts';
import { createNodeFailureLister, type NodeFailure } from './moves.ts';
import { filterReachableQuorums, listQuorums } from './quorums.ts';
import type { Cluster } from './settings.ts';
import { describeNodeFailure, formatNodeLetters } from './describe-run.ts';

interface OutageState {
  /** The nodes that have failed. */
  readonly down: readonly number[];
  /** The nodes on the client's side of a network partition. Empty if there's no partition. */
  readonly side: readonly number[];
  /** The data centres that requests come from. If one is lost, its clients move to the other. */
  readonly origins: readonly number[];
  readonly isServed: boolean;
}

type OutageMove =
  | NodeFailure
  | { readonly kind: 'cut'; readonly nodes: readonly number[] }
  | { readonly kind: 'serve' };

/**
 * Searches for a run after which `request` can't meet its consistency level. `cause` selects the faults to try: node
 * failures or network partitions.
 */
export function createOutageSearch(
  cluster: Cluster,
  request: 'write' | 'read',
  cause: 'failures' | 'cuts',
): HarmSearch<OutageState, OutageMove> {
  const { nodes, replicasByCentre } = cluster;
  // A lightweight transaction has to meet both its Paxos level and its write level.
  const levels =
    request === 'read' ? [cluster.readLevel] : [cluster.serialLevel ?? cluster.writeLevel, cluster.writeLevel];
  const listReachableNodes = ({ down, side }: OutageState): readonly number[] =>
    (side.length > 0 ? side : nodes).filter((node) => !down.includes(node));
  const quorumsByLevelAndCentre = levels.map((level) =>
    replicasByCentre.map((_, centre) => listQuorums(cluster, level, centre)),
  );
  /**
   * Returns the first level that clients in some data centre can't meet, or `undefined` if the request would succeed.
   */
  const findUnmetLevel = (state: OutageState): string | undefined =>
    levels.find((level, index) =>
      level === 'ANY'
        ? listReachableNodes(state).length === 0
        : state.origins.some(
            (centre) =>
              filterReachableQuorums(quorumsByLevelAndCentre[index]?.[centre] ?? [], listReachableNodes(state))
                .length === 0,
          ),
    );
  const listNodeFailures = createNodeFailureLister(cluster);
  /** The non-replica node represents all the cluster's other nodes, so it never fails on its own. */
  const listFailureMoves = ({ down }: OutageState): readonly OutageMove[] =>
    listNodeFailures(cluster.replicas.filter((node) => !down.includes(node)));
  const getStateKey = ({ down, side, origins, isServed }: OutageState, zones?: readonly number[]): string => {
    const codes = nodes.map((node) => {
      const centre = replicasByCentre.findIndex((members) => members.includes(node));
      return (centre + 1) * 4 + Number(down.includes(node)) * 2 + Number(side.includes(node));
    });
    return `${isServed}${origins.join()}${keyByZone(codes, zones)}`;
  };
  return {
    system: {
      init: () => ({ down: [], side: [], origins: request === 'read' ? cluster.readerCentres : [0], isServed: false }),
      moves: (state) => {
        if (state.isServed) return [];
        const faults = cause === 'cuts' ? listPartitionMoves(cluster) : listFailureMoves(state);
        return [...(findUnmetLevel(state) ? [] : [{ kind: 'serve' } as const]), ...faults];
      },
      apply: (state, move) => applyOutageMove(cluster, state, move),
      key: (state) => getStateKey(state, cluster.zones),
      keyWithoutZones: (state) => getStateKey(state),
      faultOf: ({ kind }) => (kind === 'serve' ? null : kind),
      isRepair: () => false,
      hasSucceeded: ({ isServed }) => isServed,
      sentence: (move) => {
        if (move.kind === 'serve') return `Enough replicas respond to the ${request}`;
        if (move.kind !== 'cut') return describeNodeFailure(cluster, move);
        return move.nodes.length > 1
          ? 'A network partition separates the two data centres'
          : `A network partition cuts the client and ${formatNodeLetters(move.nodes)} off from the other nodes`;
      },
      events: ({ move }) => {
        if (move.kind === 'serve') return [note(`the ${request} succeeds`)];
        return move.kind === 'cut' ? [NETWORK_CHANGE] : failureEvents(cluster, move);
      },
      board: (state) =>
        buildClusterBoard(cluster, {
          down: state.down,
          // A single node is cut off together with the client, whose board index is `nodes.length`.
          cutOff: state.side.length === 1 ? [...state.side, nodes.length] : state.side,
          summary: () => ({}),
          clients: [['Client', findUnmetLevel(state) ? 'unavailable' : null]],
        }),
    },
    isHarmed: (state) => findUnmetLevel(state) !== undefined,
    outcome: (state) => {
      const reachableReplicas = listReachableNodes(state).filter((node) => cluster.replicas.includes(node));
      const reachClause =
        reachableReplicas.length === 0
          ? 'No replica can be reached'
          : `Only ${formatNodeLetters(reachableReplicas)} can be reached`;
      return `${reachClause}, which isn’t enough for ${findUnmetLevel(state)}, so ${request}s of this row fail until a replica returns.`;
    },
  };
}

/** Each move lists the nodes left on the client's side: the first data centre, one replica, or a non-replica node. */
function listPartitionMoves({ nodes, zones, replicasByCentre, replicas }: Cluster): readonly OutageMove[] {
  const clientSides = [
    ...(replicasByCentre.length > 1 ? [nodes.filter((node) => zones[node] === 0)] : []),
    ...(replicas.length > 1 ? [[0]] : []),
    // Any node can coordinate, so a partition may also leave the client with only a non-replica node.
    ...nodes.slice(replicas.length).map((node) => [node]),
  ];
  return clientSides.map((side) => ({ kind: 'cut', nodes: side }));
}

function applyOutageMove({ replicasByCentre }: Cluster, state: OutageState, move: OutageMove): OutageState {
  if (move.kind === 'serve') return { ...state, isServed: true };
  if (move.kind === 'cut') return { ...state, side: move.nodes };
  const down = [...state.down, ...move.nodes];
  if (move.kind !== 'lostZone' || replicasByCentre.length === 1) return { ...state, down };
  // A whole data centre is lost, so requests now come from the other one. Node 0 is in the first data centre.
  return { ...state, down, origins: [move.nodes.includes(0) ? 1 : 0] };
}
