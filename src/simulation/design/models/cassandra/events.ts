/** What each step of a Cassandra run draws on the timeline. */
import {
  ACKNOWLEDGED,
  failureLabels,
  mark,
  message,
  NETWORK_CHANGE,
  partition,
  replicationEvents,
  when,
  type StepEvent,
  type Transition,
} from '#simulation/design/step-events.ts';
import { zoneLossEvents } from '#simulation/design/zones.ts';
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';
import { formatNodeLetters, getSiteName } from './describe-run.ts';

type Step = Transition<State, Move>;

export function buildCassandraEvents(cluster: Cluster, step: Step): readonly StepEvent[] {
  const { before, after } = step;
  const emptied = findReplicas(after, ({ holds }, at) => holds === 'old' && replicaAt(before, at).holds !== 'old');
  const dropsHints = after.coordinator === null && before.copies.some(({ isOwed }) => isOwed);
  return [
    ...moveEvents(cluster, step),
    mark('harm', emptied, 'loses the write'),
    ...when(dropsHints, mark('trouble', before.coordinator ?? 0, 'loses its unsent writes')),
  ];
}

export function failureEvents(cluster: Cluster, { kind, nodes }: NodeFailure): readonly StepEvent[] {
  const [first = 0] = nodes;
  if (kind === 'lostZone') return zoneLossEvents(cluster.zones, cluster.zones[first] ?? 0, getSiteName(cluster, first));
  return [mark('stop', nodes, failureLabels[kind])];
}

/** A write that reaches every replica through the first one. */
export const broadcastEvents = ({ replicas }: Cluster, client: number, write: string): readonly StepEvent[] => [
  message(client, 0, write),
  message(0, replicas.slice(1), write),
];

function moveEvents(cluster: Cluster, { before, move, after }: Step): readonly StepEvent[] {
  const coordinator = after.coordinator ?? 0;
  const client = cluster.nodes.length;
  const reached = findReplicas(after, ({ holds }, at) => holds === 'new' && replicaAt(before, at).holds !== 'new');
  const held = `write ${cluster.syncsFirst ? 'on disk' : 'in memory'}`;
  switch (move.kind) {
    case 'send': {
      const acceptors = move.accepting.filter((at) => at !== coordinator);
      return [
        message(client, coordinator, 'write'),
        ...replicationEvents(coordinator, acceptors, 'propose', 'accepts'),
        mark('fact', reached, held),
      ];
    }
    case 'confirm':
      return [...replicationEvents(coordinator, reached, 'write', held), message(coordinator, client, ACKNOWLEDGED)];
    case 'hint':
      return [mark('fact', coordinator, 'keeps a hint'), message(coordinator, client, ACKNOWLEDGED)];
    case 'spread':
      return [message(coordinator, move.nodes, 'write'), mark('fact', reached, held)];
    case 'read':
      return [
        // The model doesn't say which node coordinates a read.
        message(client, move.nodes, 'read'),
        ...move.nodes.map((at) => message(at, client, valueRead(cluster, before, at))),
        mark('fact', reached, 'repaired'),
        mark(move.finds === 'old' ? 'harm' : 'fact', client, `reads ${move.finds}`),
      ];
    case 'restart':
      // A partition ends when the coordinator that it cut off fails, which only shows once that node is back.
      return [mark('recovery', move.nodes, 'restarts'), NETWORK_CHANGE];
    case 'replace':
      return [mark('recovery', move.nodes, 'replaced'), NETWORK_CHANGE, ...streamEvents(after, move.from, move.nodes)];
    case 'cut':
      return [partition(formatNodeLetters([coordinator]))];
    case 'heal':
      return [NETWORK_CHANGE];
    default:
      return failureEvents(cluster, move);
  }
}

function valueRead({ read }: Cluster, state: State, at: number): string {
  const { holds } = replicaAt(state, at);
  return holds === 'new' || (holds === 'accepted' && read.endsWith('SERIAL')) ? 'new value' : 'old value';
}

function streamEvents(state: State, source: number, nodes: readonly number[]): readonly StepEvent[] {
  if (nodes.includes(source)) return [mark('fact', nodes, 'empty')];
  return [message(source, nodes, 'stream'), mark('fact', nodes, `${replicaAt(state, nodes[0] ?? 0).holds} value`)];
}
