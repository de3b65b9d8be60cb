/** Builds the board for the Cassandra model, which shows each node's role and data. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';
import { formatNodeLetters, getSiteName } from './describe-run.ts';

export function buildCassandraBoard(cluster: Cluster, state: State): BoardState {
  const { coordinator, lastRead } = state;
  const pendingReplicas = findReplicas(state, ({ isOwed }) => isOwed);
  return buildClusterBoard(cluster, {
    down: findReplicas(state, ({ status }) => status !== 'up'),
    cutOff: state.isCut ? [coordinator ?? 0] : [],
    coordinator,
    summary: (node) => {
      const { holds, status } = replicaAt(state, node);
      const isOnDisk = holds === 'old' || cluster.syncsBeforeAck;
      return {
        facts: [
          ...(cluster.replicas.includes(node) && status !== 'destroyed'
            ? [{ name: 'row is', value: holds, isOnDisk }]
            : []),
          ...(node === coordinator && pendingReplicas.length > 0
            ? [{ name: 'yet to send to', value: formatNodeLetters(pendingReplicas) }]
            : []),
        ],
      };
    },
    clients: [
      [
        'Client',
        lastRead
          ? `read the ${lastRead} value`
          : { idle: null, waiting: 'waiting', confirmed: 'got an ack' }[state.client],
      ],
    ],
  });
}

interface ClusterBoardOptions {
  readonly down?: readonly number[];
  /** The nodes on one side of a network partition. */
  readonly cutOff?: readonly number[];
  readonly coordinator?: number | null;
  readonly summary: (node: number) => BoardNode['summary'];
  /** Each client's name and role. Clients come after the nodes on the board. */
  readonly clients: readonly (readonly [name: string, role: string | null])[];
}

/** Builds a board of the cluster's nodes and clients. All the Cassandra searches share it. */
export function buildClusterBoard(cluster: Cluster, options: ClusterBoardOptions): BoardState {
  const { down = [], cutOff = [] } = options;
  const getProblem = (node: number): string | null => {
    if (down.includes(node)) return 'down';
    return cutOff.includes(node) ? 'cut off' : null;
  };
  const getRole = (node: number): string => {
    if (node === options.coordinator) return 'coordinator';
    return cluster.replicas.includes(node) ? 'replica' : 'not a replica';
  };
  const servers = cluster.nodes.map((node): BoardNode => {
    const problem = getProblem(node);
    return {
      name: formatNodeLetters([node]),
      zone: getSiteName(cluster, node),
      status: down.includes(node) ? 'down' : 'up',
      role: getRole(node),
      troubles: problem === null ? [] : [{ text: problem, brief: problem }],
      summary: options.summary(node),
    };
  });
  const clients = options.clients.map(([name, role]): BoardNode => ({
    name,
    role,
    isClient: true,
    status: 'up',
    troubles: [],
    summary: {},
  }));
  return {
    nodes: [...servers, ...clients],
    cuts: cutOff.flatMap((cutOffNode) =>
      cluster.nodes.filter((node) => !cutOff.includes(node)).map((node) => [cutOffNode, node] as const),
    ),
    messages: [],
  };
}
