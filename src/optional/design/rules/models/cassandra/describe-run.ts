/** Describes the moves of a Cassandra run in sentences. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';

export const formatNodeLetters = (nodes: readonly number[]): string =>
  formatList(nodes.map((node) => 'ABCDEFG'.charAt(node)));

/** Returns the name of the node's data centre if there are two, and otherwise the name of its zone. */
export const getSiteName = ({ replicasByCentre, zones }: Cluster, node: number): string =>
  replicasByCentre.length > 1 ? `dc${(zones[node] ?? 0) + 1}` : zoneName(zones[node] ?? 0);

export function describeNodeFailure(cluster: Cluster, { kind, nodes }: NodeFailure): string {
  if (kind === 'lostZone') {
    const site = `${cluster.replicasByCentre.length > 1 ? 'The data centre ' : ''}${getSiteName(cluster, nodes[0] ?? 0)}`;
    return `${site} is lost, along with ${formatNodeLetters(nodes)}${cluster.ignoresRacks ? ', because SimpleStrategy put all of this row’s replicas there' : ''}`;
  }
  return `${formatNodeLetters(nodes)} ${{ crash: 'crashes', powerLoss: 'loses power', lostDisk: 'fails and loses its disk' }[kind]}`;
}

export function describeCassandraMove(cluster: Cluster, move: Move, state: State): string {
  const coordinator = formatNodeLetters([state.coordinator ?? 0]);
  switch (move.kind) {
    case 'send':
      return describeSend(cluster, move.nodes, move.accepting);
    case 'confirm':
      return `${coordinator} acknowledges the write once ${formatNodesHave(move.nodes)} it, which is enough for ${cluster.writeLevel}`;
    case 'hint':
      return `No replica responds, so ${coordinator} stores a hint and acknowledges the write, which is enough for ANY`;
    case 'spread':
      return `The write reaches ${formatNodeLetters(move.nodes)}`;
    case 'read':
      return describeRead(cluster, state, move.nodes, move.finds);
    case 'restart': {
      const isMissingWrite = move.nodes.some((node) => replicaAt(state, node).holds === 'old');
      return `${formatNodeLetters(move.nodes)} restarts ${isMissingWrite ? 'without' : 'with'} the write`;
    }
    case 'replace':
      return describeReplacement(state, move.nodes, move.from);
    case 'cut':
      return `A network partition separates ${coordinator} from the other nodes`;
    case 'heal':
      return 'The network heals';
    default:
      return (
        describeNodeFailure(cluster, move) +
        describeUnsyncedLog(cluster, state, move) +
        describeUnsentWrite(state, move)
      );
  }
}

/** Returns "A has" or "A and B have". */
const formatNodesHave = (nodes: readonly number[]): string =>
  `${formatNodeLetters(nodes)} ${nodes.length === 1 ? 'has' : 'have'}`;

function describeSend(
  { serialLevel, replicas }: Cluster,
  nodes: readonly number[],
  accepting: readonly number[],
): string {
  const coordinator = formatNodeLetters(nodes);
  if (serialLevel !== null) {
    return `The client sends a conditional write to ${coordinator}, which commits it after ${formatNodesHave(accepting)} accepted the proposal`;
  }
  const sendClause = `The client sends a write to ${coordinator}`;
  if (!replicas.some((node) => nodes.includes(node))) {
    return `${sendClause}, which isn’t a replica for this row and only coordinates`;
  }
  if (replicas.length === 1) return `${sendClause}, which applies it`;
  return `${sendClause}, which applies it and queues it for the other replicas`;
}

function describeRead(
  cluster: Cluster,
  state: State,
  queriedNodes: readonly number[],
  returnedValue: 'new' | 'old',
): string {
  const readClause = `A read at ${cluster.readLevel} queries ${formatNodeLetters(queriedNodes)} and returns the ${returnedValue} value`;
  const staleNodes = queriedNodes.filter((node) => replicaAt(state, node).holds !== 'new');
  if (returnedValue === 'old' || staleNodes.length === 0) return readClause;
  if (cluster.repairsOnRead) return `${readClause}, after repairing ${formatNodeLetters(staleNodes)}`;
  return `${readClause}, without repairing ${formatNodeLetters(staleNodes)}`;
}

function describeReplacement(state: State, nodes: readonly number[], source: number): string {
  const replacedName = formatNodeLetters(nodes);
  if (nodes.includes(source)) {
    return `${replacedName} comes back with an empty volume and serves reads without having streamed any data`;
  }
  const value = replicaAt(state, source).holds === 'new' ? 'new' : 'old';
  return `A new node replaces ${replacedName} and streams the ${value} value from ${formatNodeLetters([source])}, and nobody has run a repair yet`;
}

/** Returns a clause to append to the failure's sentence, or '' if no unsynced write is lost. */
function describeUnsyncedLog({ syncsBeforeAck }: Cluster, state: State, { kind, nodes }: NodeFailure): string {
  if (syncsBeforeAck || (kind !== 'crash' && kind !== 'powerLoss')) return '';
  return nodes.some((node) => replicaAt(state, node).holds !== 'old') ? ' before it has synced its commit log' : '';
}

/** Returns a clause to append to the failure's sentence, or '' unless a coordinator fails with writes left to send. */
function describeUnsentWrite(state: State, { nodes }: NodeFailure): string {
  if (state.coordinator === null || !nodes.includes(state.coordinator)) return '';
  const pendingReplicas = findReplicas(state, ({ isOwed }, node) => isOwed && !nodes.includes(node));
  return pendingReplicas.length > 0 ? `, so the write is never sent to ${formatNodeLetters(pendingReplicas)}` : '';
}
