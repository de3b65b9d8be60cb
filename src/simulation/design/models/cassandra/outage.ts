/** Whether Cassandra can still serve a request after nodes have failed or the network has split. */
import type { HarmSearch } from '#simulation/design/model.ts';
import { NETWORK_CHANGE, note } from '#simulation/design/step-events.ts';
import { keyByZone } from '#simulation/design/zones.ts';
import { buildClusterBoard } from './board.ts';
import { failureEvents } from './events.ts';
import { listNodeFailures, type NodeFailure } from './moves.ts';
import { filterReachableQuorums, listQuorums } from './quorums.ts';
import type { Cluster } from './settings.ts';
import { describeNodeFailure, formatNodeLetters } from './describe-run.ts';

interface Outage {
  readonly down: readonly number[];
  /** The nodes on the client's side of a cut. Empty if there is no cut. */
  readonly side: readonly number[];
  /** The data centres from which requests come. If one is lost, its clients move to the other. */
  readonly origins: readonly number[];
  readonly isServed: boolean;
}

type OutageMove =
  | NodeFailure
  | { readonly kind: 'cut'; readonly nodes: readonly number[] }
  | { readonly kind: 'serve' };

export function createOutageSearch(
  cluster: Cluster,
  request: 'write' | 'read',
  cause: 'failures' | 'cuts',
): HarmSearch<Outage, OutageMove> {
  const { nodes, centres } = cluster;
  const levels = request === 'read' ? [cluster.read] : [cluster.serial ?? cluster.write, cluster.write];
  const reachable = ({ down, side }: Outage): readonly number[] =>
    (side.length > 0 ? side : nodes).filter((at) => !down.includes(at));
  const quorums = levels.map((level) => centres.map((_, centre) => listQuorums(cluster, level, centre)));
  const unmetLevel = (state: Outage): string | undefined =>
    levels.find((level, index) =>
      level === 'ANY'
        ? reachable(state).length === 0
        : state.origins.some(
            (centre) => filterReachableQuorums(quorums[index]?.[centre] ?? [], reachable(state)).length === 0,
          ),
    );
  const keyOf = ({ down, side, origins, isServed }: Outage, zones?: readonly number[]): string => {
    const parts = nodes.map(
      (at) => `${centres.findIndex((one) => one.includes(at))}${down.includes(at)}${side.includes(at)}`,
    );
    return `${isServed}${origins.join()}${keyByZone(parts, zones)}`;
  };
  return {
    system: {
      init: () => ({ down: [], side: [], origins: request === 'read' ? cluster.readerCentres : [0], isServed: false }),
      moves: (state) => {
        if (state.isServed) return [];
        const faults = cause === 'cuts' ? cuts(cluster) : failures(cluster, state);
        return [...(unmetLevel(state) ? [] : [{ kind: 'serve' } as const]), ...faults];
      },
      apply: (state, move) => afterMove(cluster, state, move),
      key: (state) => keyOf(state, cluster.zones),
      keyWithoutZones: (state) => keyOf(state),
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
          cutOff: state.side.length === 1 ? [...state.side, nodes.length] : state.side,
          summary: () => ({}),
          clients: [['Client', unmetLevel(state) ? 'unavailable' : null]],
        }),
    },
    isHarmed: (state) => unmetLevel(state) !== undefined,
    outcome: (state) => {
      const left = reachable(state).filter((at) => cluster.replicas.includes(at));
      const reach = left.length === 0 ? 'No replica can be reached' : `Only ${formatNodeLetters(left)} can be reached`;
      return `${reach}, which isn’t enough for ${unmetLevel(state)}, so ${request}s of this row fail until a replica returns.`;
    },
  };
}

/** The node that is no replica stands for all other nodes of the cluster, so it does not fail alone. */
const failures = (cluster: Cluster, { down }: Outage): readonly OutageMove[] =>
  listNodeFailures(
    cluster,
    cluster.replicas.filter((at) => !down.includes(at)),
  );

function cuts({ nodes, zones, centres, replicas }: Cluster): readonly OutageMove[] {
  const sides = [
    ...(centres.length > 1 ? [nodes.filter((at) => zones[at] === 0)] : []),
    ...(replicas.length > 1 ? [[0]] : []),
    // Any node can coordinate, so a cut may also leave the client with one that is no replica.
    ...nodes.slice(replicas.length).map((at) => [at]),
  ];
  return sides.map((side) => ({ kind: 'cut', nodes: side }));
}

function afterMove({ centres }: Cluster, state: Outage, move: OutageMove): Outage {
  if (move.kind === 'serve') return { ...state, isServed: true };
  if (move.kind === 'cut') return { ...state, side: move.nodes };
  const down = [...state.down, ...move.nodes];
  if (move.kind !== 'lostZone' || centres.length === 1) return { ...state, down };
  return { ...state, down, origins: [move.nodes.includes(0) ? 1 : 0] };
}
