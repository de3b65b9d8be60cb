/** What the nodes of the Cassandra model hold. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';
import { formatNodeLetters, getSiteName } from './describe-run.ts';

export function buildCassandraBoard(cluster: Cluster, state: State): BoardState {
  const { coordinator, lastRead } = state;
  const owed = findReplicas(state, ({ isOwed }) => isOwed);
  return buildClusterBoard(cluster, {
    down: findReplicas(state, ({ status }) => status !== 'up'),
    cutOff: state.isCut ? [coordinator ?? 0] : [],
    coordinator,
    summary: (at) => {
      const { holds, status } = replicaAt(state, at);
      const isOnDisk = holds === 'old' || cluster.syncsFirst;
      return {
        facts: [
          ...(cluster.replicas.includes(at) && status !== 'destroyed'
            ? [{ name: 'row is', value: holds, isOnDisk }]
            : []),
          ...(at === coordinator && owed.length > 0
            ? [{ name: 'yet to send to', value: formatNodeLetters(owed) }]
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

interface ClusterView {
  readonly down?: readonly number[];
  /** One side of a cut. */
  readonly cutOff?: readonly number[];
  readonly coordinator?: number | null;
  readonly summary: (at: number) => BoardNode['summary'];
  /** The name and the role of each client. They follow the nodes. */
  readonly clients: readonly (readonly [name: string, role: string | null])[];
}

export function buildClusterBoard(cluster: Cluster, view: ClusterView): BoardState {
  const { down = [], cutOff = [] } = view;
  const troubleOf = (at: number): string | null => {
    if (down.includes(at)) return 'down';
    return cutOff.includes(at) ? 'cut off' : null;
  };
  const roleOf = (at: number): string => {
    if (at === view.coordinator) return 'coordinator';
    return cluster.replicas.includes(at) ? 'replica' : 'not a replica';
  };
  const servers = cluster.nodes.map((at): BoardNode => {
    const trouble = troubleOf(at);
    return {
      name: formatNodeLetters([at]),
      zone: getSiteName(cluster, at),
      status: down.includes(at) ? 'down' : 'up',
      role: roleOf(at),
      troubles: trouble === null ? [] : [{ text: trouble, brief: trouble }],
      summary: view.summary(at),
    };
  });
  const clients = view.clients.map(([name, role]): BoardNode => ({
    name,
    role,
    isClient: true,
    status: 'up',
    troubles: [],
    summary: {},
  }));
  return {
    nodes: [...servers, ...clients],
    cuts: cutOff.flatMap((one) => cluster.nodes.filter((at) => !cutOff.includes(at)).map((at) => [one, at] as const)),
    messages: [],
  };
}
