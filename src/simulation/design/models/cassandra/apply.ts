/** What each move does to the copies of a Cassandra row. */
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { replicaAt, type RowReplica, type State } from './state.ts';

export function applyCassandraMove(cluster: Cluster, state: State, move: Move): State {
  const arrived = { holds: 'new', isOwed: false } as const;
  switch (move.kind) {
    case 'send': {
      const coordinator = move.nodes[0] ?? 0;
      const sent: State = { ...state, coordinator, client: 'waiting' };
      const accepted = changed(changed(sent, cluster.replicas, { isOwed: true }), move.accepting, {
        holds: 'accepted',
      });
      return cluster.replicas.includes(coordinator) ? changed(accepted, move.nodes, arrived) : accepted;
    }
    case 'confirm':
      return { ...changed(state, move.nodes, arrived), client: 'confirmed' };
    case 'hint':
      return { ...state, client: 'confirmed' };
    case 'spread':
      return changed(state, move.nodes, arrived);
    case 'read': {
      const repaired = move.finds === 'new' && cluster.repairsOnRead ? move.nodes : [];
      return { ...changed(state, repaired, arrived), lastRead: move.finds };
    }
    case 'restart':
      return changed(state, move.nodes, { status: 'up' });
    case 'replace':
      return changed(state, move.nodes, {
        status: 'up',
        holds: replicaAt(state, move.from).holds === 'new' ? 'new' : 'old',
      });
    case 'cut':
    case 'heal':
      return { ...state, isCut: move.kind === 'cut' };
    default:
      return afterFailure(cluster, state, move);
  }
}

function afterFailure(cluster: Cluster, state: State, { kind, nodes }: NodeFailure): State {
  const isDestroyed = kind === 'lostDisk' || kind === 'lostZone';
  const next = changed(state, nodes, {
    status: isDestroyed ? 'destroyed' : 'down',
    ...((isDestroyed || !cluster.syncsFirst) && { holds: 'old' }),
  });
  if (state.coordinator === null || !nodes.includes(state.coordinator)) return next;
  // Hints are buffered for ten seconds, whatever `commitlog_sync` says.
  return { ...changed(next, cluster.replicas, { isOwed: false }), coordinator: null, isCut: false };
}

const changed = (state: State, nodes: readonly number[], change: Partial<RowReplica>): State => ({
  ...state,
  copies: state.copies.map((copy, at) => (nodes.includes(at) ? { ...copy, ...change } : copy)),
});
