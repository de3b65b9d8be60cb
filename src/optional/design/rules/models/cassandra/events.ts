/** Builds the timeline events for each step of a Cassandra run. */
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
} from '#optional/design/rules/step-events.ts';
import { zoneLossEvents } from '#optional/design/rules/zones.ts';
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';
import { formatNodeLetters, getSiteName } from './describe-run.ts';

type Step = Transition<State, Move>;

export function buildCassandraEvents(cluster: Cluster, step: Step): readonly StepEvent[] {
  const { before, after } = step;
  const nodesLosingWrite = findReplicas(
    after,
    ({ holds }, node) => holds === 'old' && replicaAt(before, node).holds !== 'old',
  );
  const dropsHints = after.coordinator === null && before.copies.some(({ isOwed }) => isOwed);
  return [
    ...buildMoveEvents(cluster, step),
    mark('harm', nodesLosingWrite, 'loses the write'),
    ...when(dropsHints, mark('trouble', before.coordinator ?? 0, 'loses its unsent writes')),
  ];
}

export function failureEvents(cluster: Cluster, { kind, nodes }: NodeFailure): readonly StepEvent[] {
  const [firstNode = 0] = nodes;
  if (kind === 'lostZone') {
    return zoneLossEvents(cluster.zones, cluster.zones[firstNode] ?? 0, getSiteName(cluster, firstNode));
  }
  return [mark('stop', nodes, failureLabels[kind])];
}

/** Returns the events for a write that the client sends to the first replica, which forwards it to all the others. */
export const broadcastEvents = ({ replicas }: Cluster, client: number, label: string): readonly StepEvent[] => [
  message(client, 0, label),
  message(0, replicas.slice(1), label),
];

function buildMoveEvents(cluster: Cluster, { before, move, after }: Step): readonly StepEvent[] {
  const coordinator = after.coordinator ?? 0;
  // The client comes after the nodes on the board.
  const client = cluster.nodes.length;
  const updatedNodes = findReplicas(
    after,
    ({ holds }, node) => holds === 'new' && replicaAt(before, node).holds !== 'new',
  );
  const storedLabel = `write ${cluster.syncsBeforeAck ? 'on disk' : 'in memory'}`;
  switch (move.kind) {
    case 'send': {
      const acceptors = move.accepting.filter((node) => node !== coordinator);
      return [
        message(client, coordinator, 'write'),
        ...replicationEvents(coordinator, acceptors, 'propose', 'accepts'),
        mark('fact', updatedNodes, storedLabel),
      ];
    }
    case 'confirm':
      return [
        ...replicationEvents(coordinator, updatedNodes, 'write', storedLabel),
        message(coordinator, client, ACKNOWLEDGED),
      ];
    case 'hint':
      return [mark('fact', coordinator, 'keeps a hint'), message(coordinator, client, ACKNOWLEDGED)];
    case 'spread':
      return [message(coordinator, move.nodes, 'write'), mark('fact', updatedNodes, storedLabel)];
    case 'read':
      return [
        // The model doesn't say which node coordinates a read.
        message(client, move.nodes, 'read'),
        ...move.nodes.map((node) => message(node, client, formatReadValue(cluster, before, node))),
        mark('fact', updatedNodes, 'repaired'),
        mark(move.finds === 'old' ? 'harm' : 'fact', client, `reads ${move.finds}`),
      ];
    case 'restart':
      // A partition ends when the cut-off coordinator fails, but that only becomes visible once the node is back.
      return [mark('recovery', move.nodes, 'restarts'), NETWORK_CHANGE];
    case 'replace':
      return [
        mark('recovery', move.nodes, 'replaced'),
        NETWORK_CHANGE,
        ...buildStreamEvents(after, move.from, move.nodes),
      ];
    case 'cut':
      return [partition(formatNodeLetters([coordinator]))];
    case 'heal':
      return [NETWORK_CHANGE];
    default:
      return failureEvents(cluster, move);
  }
}

function formatReadValue({ readLevel }: Cluster, state: State, node: number): string {
  const { holds } = replicaAt(state, node);
  return holds === 'new' || (holds === 'accepted' && readLevel.endsWith('SERIAL')) ? 'new value' : 'old value';
}

/** If `source` is the replaced node itself, it joins without streaming any data. */
function buildStreamEvents(state: State, source: number, nodes: readonly number[]): readonly StepEvent[] {
  if (nodes.includes(source)) return [mark('fact', nodes, 'empty')];
  return [message(source, nodes, 'stream'), mark('fact', nodes, `${replicaAt(state, nodes[0] ?? 0).holds} value`)];
}
