/** How the runs of the Cassandra model are told. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#simulation/design/zones.ts';
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';

export const formatNodeLetters = (nodes: readonly number[]): string =>
  formatList(nodes.map((at) => 'ABCDEFG'.charAt(at)));

export const getSiteName = ({ centres, zones }: Cluster, at: number): string =>
  centres.length > 1 ? `dc${(zones[at] ?? 0) + 1}` : zoneName(zones[at] ?? 0);

export function describeNodeFailure(cluster: Cluster, { kind, nodes }: NodeFailure): string {
  if (kind === 'lostZone') {
    const site = `${cluster.centres.length > 1 ? 'The data centre ' : ''}${getSiteName(cluster, nodes[0] ?? 0)}`;
    return `${site} is lost, along with ${formatNodeLetters(nodes)}${cluster.ignoresRacks ? ', because SimpleStrategy put all of this row’s replicas there' : ''}`;
  }
  return `${formatNodeLetters(nodes)} ${{ crash: 'crashes', powerLoss: 'loses power', lostDisk: 'fails and loses its disk' }[kind]}`;
}

export function describeCassandraMove(cluster: Cluster, move: Move, state: State): string {
  const coordinator = formatNodeLetters([state.coordinator ?? 0]);
  switch (move.kind) {
    case 'send':
      return sendSentence(cluster, move.nodes, move.accepting);
    case 'confirm':
      return `${coordinator} acknowledges the write once ${nodesHave(move.nodes)} it, which is enough for ${cluster.write}`;
    case 'hint':
      return `No replica responds, so ${coordinator} stores a hint and acknowledges the write, which is enough for ANY`;
    case 'spread':
      return `The write reaches ${formatNodeLetters(move.nodes)}`;
    case 'read':
      return readSentence(cluster, state, move.nodes, move.finds);
    case 'restart': {
      const isLacking = move.nodes.some((at) => replicaAt(state, at).holds === 'old');
      return `${formatNodeLetters(move.nodes)} restarts ${isLacking ? 'without' : 'with'} the write`;
    }
    case 'replace':
      return replacementSentence(state, move.nodes, move.from);
    case 'cut':
      return `A network partition separates ${coordinator} from the other nodes`;
    case 'heal':
      return 'The network heals';
    default:
      return describeNodeFailure(cluster, move) + unsyncedWords(cluster, state, move) + unsentWords(state, move);
  }
}

/** "A has", or "A and B have". */
const nodesHave = (nodes: readonly number[]): string =>
  `${formatNodeLetters(nodes)} ${nodes.length === 1 ? 'has' : 'have'}`;

function sendSentence({ serial, replicas }: Cluster, nodes: readonly number[], accepting: readonly number[]): string {
  const coordinator = formatNodeLetters(nodes);
  if (serial !== null) {
    return `The client sends a conditional write to ${coordinator}, which commits it after ${nodesHave(accepting)} accepted the proposal`;
  }
  const sending = `The client sends a write to ${coordinator}`;
  if (!replicas.some((at) => nodes.includes(at))) {
    return `${sending}, which isn’t a replica for this row and only coordinates`;
  }
  if (replicas.length === 1) return `${sending}, which applies it`;
  return `${sending}, which applies it and queues it for the other replicas`;
}

function readSentence(cluster: Cluster, state: State, asked: readonly number[], finds: 'new' | 'old'): string {
  const read = `A read at ${cluster.read} queries ${formatNodeLetters(asked)} and returns the ${finds} value`;
  const lacking = asked.filter((at) => replicaAt(state, at).holds !== 'new');
  if (finds === 'old' || lacking.length === 0) return read;
  if (cluster.repairsOnRead) return `${read}, after repairing ${formatNodeLetters(lacking)}`;
  return `${read}, without repairing ${formatNodeLetters(lacking)}`;
}

function replacementSentence(state: State, nodes: readonly number[], source: number): string {
  const replaced = formatNodeLetters(nodes);
  if (nodes.includes(source)) {
    return `${replaced} comes back with an empty volume and serves reads without having streamed any data`;
  }
  const value = replicaAt(state, source).holds === 'new' ? 'new' : 'old';
  return `A new node replaces ${replaced} and streams the ${value} value from ${formatNodeLetters([source])}, and nobody has run a repair yet`;
}

function unsyncedWords({ syncsFirst }: Cluster, state: State, { kind, nodes }: NodeFailure): string {
  if (syncsFirst || (kind !== 'crash' && kind !== 'powerLoss')) return '';
  return nodes.some((at) => replicaAt(state, at).holds !== 'old') ? ' before it has synced its commit log' : '';
}

function unsentWords(state: State, { nodes }: NodeFailure): string {
  if (state.coordinator === null || !nodes.includes(state.coordinator)) return '';
  const owed = findReplicas(state, ({ isOwed }, at) => isOwed && !nodes.includes(at));
  return owed.length > 0 ? `, so the write is never sent to ${formatNodeLetters(owed)}` : '';
}
